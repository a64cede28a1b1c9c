import { isMapping } from '#shared/kube/index.ts'
import { isList } from './lists.ts'

/** Fields of built-in kinds that lead to embedded metadata. */
const templateFields = ['spec', 'template', 'jobTemplate', 'volumeClaimTemplates']

/**
 * Replaces null label and annotation values with "", as the API server stores them. Does not modify its input.
 * Inside the spec of a custom resource, null may mean something else and is kept.
 */
export function fillEmptyLabels(value: unknown, isParentBuiltIn = true): unknown {
  if (Array.isArray(value)) return value.map(item => fillEmptyLabels(item, isParentBuiltIn))
  if (!isMapping(value)) return value
  const isBuiltIn = typeof value.apiVersion === 'string' ? !value.apiVersion.includes('.') : isParentBuiltIn
  const fields = isList(value) ? ['items'] : isBuiltIn ? templateFields : []
  const filled = mapFields(value, fields, field => fillEmptyLabels(field, isBuiltIn))
  return mapFields(filled, ['metadata'], metadata =>
    mapFields(metadata, ['labels', 'annotations'], fillNulls),
  )
}

function fillNulls(labels: unknown): unknown {
  if (!isMapping(labels) || !Object.values(labels).includes(null)) return labels
  return Object.fromEntries(Object.entries(labels).map(([name, text]) => [name, text === null ? '' : text]))
}

/** Copies the mapping only if one of the fields changes. */
function mapFields(value: unknown, names: readonly string[], map: (field: unknown) => unknown): unknown {
  if (!isMapping(value)) return value
  let result = value
  for (const name of names) {
    const field = map(value[name])
    if (field !== value[name]) result = { ...result, [name]: field }
  }
  return result
}
