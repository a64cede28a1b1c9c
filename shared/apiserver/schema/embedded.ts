import { maxJsonDepth } from '#shared/apiserver/go/index.ts'
import { dns1035Message, type Fields, isMapping, ownValue } from '#shared/kube/index.ts'
import { validateMetadata } from './metadata.ts'
import { decodeMetadata, metadataOf } from './objectMeta.ts'
import { type FieldProblem, invalid, required } from './problem.ts'
import type { Structural } from './structural.ts'

/** Validates embedded resources. Source: `schema/objectmeta/validation.go`. */
export function validateEmbeddedResources(
  value: unknown,
  schema: Structural | null | undefined,
  path = '',
  depth = 0,
): readonly FieldProblem[] {
  if (schema === null || schema === undefined || depth > maxJsonDepth) return []
  if (Array.isArray(value))
    return value.flatMap((element, index) =>
      validateEmbeddedResources(element, schema.items, `${path}[${index}]`, depth + 1),
    )
  if (!isMapping(value)) return []
  const errors = schema.isEmbeddedResource ? [...validateResource(value, path)] : []
  for (const [name, field] of Object.entries(value)) {
    const property = schema.properties.get(name)
    const childPath = property === undefined ? `${path}[${name}]` : path === '' ? name : `${path}.${name}`
    errors.push(...validateEmbeddedResources(field, property ?? schema.additional, childPath, depth + 1))
  }
  return errors
}

function* validateResource(resource: Fields, path: string): Generator<FieldProblem> {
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
  const decodeError = decodeMetadata(metadata).find(({ stage }) => stage === 'decode')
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
