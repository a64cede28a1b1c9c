import { isMapping, type Json, maxJsonDepth, ownValue } from '#shared/kube/index.ts'
import { findMetadataErrors, normalizeMetadata } from './objectMeta.ts'
import { type FieldProblem, invalid, undecodable, unknownField } from './problem.ts'
import { childPath, type StructuralSchema } from './structuralSchema.ts'

export interface CoerceResult {
  readonly value: Json
  readonly problems: readonly FieldProblem[]
}

/** Coerces the metadata of embedded resources. Source: `schema/objectmeta/algorithm.go`. */
export function coerceEmbedded(object: Json, schema: StructuralSchema): CoerceResult {
  const problems: FieldProblem[] = []
  const value = coerceValue(object, schema, '', problems, 0)
  return { value, problems }
}

function coerceValue(
  value: Json,
  schema: StructuralSchema | null | undefined,
  path: string,
  problems: FieldProblem[],
  depth: number,
): Json {
  if (!schema || depth > maxJsonDepth) return value
  if (Array.isArray(value))
    return value.map((element: Json, index) =>
      coerceValue(element, schema.items, `${path}[${index}]`, problems, depth + 1),
    )
  if (!isMapping(value)) return value
  const result: Record<string, Json> = Object.create(null)
  for (const [name, field] of Object.entries(value) as [string, Json][]) {
    const property = schema.properties.get(name)
    const fieldPath = property === undefined ? `${path}[${name}]` : childPath(path, name)
    result[name] = coerceValue(field, property ?? schema.additional, fieldPath, problems, depth + 1)
  }
  if (schema.isEmbeddedResource) coerceResource(result, path, problems)
  return result
}

function coerceResource(resource: Record<string, Json>, path: string, problems: FieldProblem[]): void {
  for (const name of ['apiVersion', 'kind']) {
    const value = ownValue(resource, name)
    if (value === undefined || typeof value === 'string') continue
    const error = invalid(childPath(path, name), value, 'must be a string')
    problems.push(undecodable(error.field, error.message))
  }
  const metadata = resource.metadata
  if (metadata === undefined) return
  const metadataPath = childPath(path, 'metadata')
  for (const problem of findMetadataErrors(metadata)) {
    if (problem.stage === 'strict') problems.push(unknownField(childPath(path, problem.field)))
    else problems.push(undecodable(metadataPath, invalid(metadataPath, metadata, problem.message).message))
  }
  resource.metadata = normalizeMetadata(metadata ?? {})
}
