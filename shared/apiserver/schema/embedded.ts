import { dns1035Message, type Fields, isMapping, ownValue } from '#shared/kube/index.ts'
import { validateMetadata } from './metadata.ts'
import { findMetadataErrors, metadataOf } from './objectMeta.ts'
import { type FieldProblem, invalid, required } from './problem.ts'
import { checkCollections, type StructuralSchema } from './structuralSchema.ts'

/** Validates embedded resources. Source: `schema/objectmeta/validation.go`. */
export const validateEmbeddedResources = (
  object: unknown,
  root: StructuralSchema,
  rootPath = '',
): readonly FieldProblem[] =>
  checkCollections(
    object,
    root,
    (value, schema, path) =>
      schema.isEmbeddedResource && isMapping(value) ? validateResource(value, path) : [],
    rootPath,
  )

export function* validateResource(resource: Fields, path: string): Generator<FieldProblem> {
  for (const name of ['apiVersion', 'kind'])
    if (!Object.hasOwn(resource, name)) yield required(`${path}.${name}`)
  for (const [name, value] of Object.entries(resource)) {
    if (name === 'metadata') yield* validateEmbeddedMetadata(resource, path)
    if (name !== 'apiVersion' && name !== 'kind') continue
    const fieldPath = `${path}.${name}`
    if (typeof value !== 'string') yield invalid(fieldPath, value, 'must be a string')
    else if (value === '') yield invalid(fieldPath, value, 'must not be empty')
    else if (name === 'apiVersion' && value.split('/').length > 2)
      yield invalid(fieldPath, value, `unexpected GroupVersion string: ${value}`)
    else if (name === 'kind' && !/^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$/.test(value.toLowerCase()))
      yield invalid(fieldPath, value, `may have mixed case, but should otherwise match: ${dns1035Message}`)
  }
}

function* validateEmbeddedMetadata(resource: Fields, path: string): Generator<FieldProblem> {
  const metadata = ownValue(resource, 'metadata')
  const decodeError = findMetadataErrors(metadata).find(({ stage }) => stage === 'decode')
  if (decodeError !== undefined) {
    yield invalid(`${path}.metadata`, metadata, decodeError.message)
    return
  }
  const fields = metadataOf(resource)
  const namespace = ownValue(fields, 'namespace')
  // Embedded resources do not need a name.
  const namedMetadata = ownValue(fields, 'name') ? fields : { ...fields, name: 'fakename' }
  const rules = {
    isNamespaced: typeof namespace === 'string' && namespace !== '',
    nameFormat: 'pathSegment',
  } as const
  for (const problem of validateMetadata({ metadata: namedMetadata }, rules))
    yield { ...problem, field: `${path}.${problem.field}`, message: `${path}.${problem.message}` }
}
