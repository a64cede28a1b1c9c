import { isMapping, type ObjectRef } from '#shared/kube/index.ts'
import { hashText, truncate } from '#shared/text/index.ts'
import type { CatalogField, ParameterValues } from './types.ts'

export interface ParameterObject {
  readonly ref: ObjectRef
  /** Null for a Secret, whose values are never read. */
  readonly values: ParameterValues | null
}

const maxFields = 4
const maxLength = 100
const maxDepth = 8

/** @param usedNames the field names that the policy reads. If any field has such a name, the others are omitted. */
export function toParameterValues(
  content: unknown,
  usedNames: ReadonlySet<string> = new Set(),
): ParameterValues {
  const all = listFields('value', content, 0)
  const used = all.filter(({ label }) => usedNames.has(label))
  const fields = (used.length > 0 ? used : all).slice(0, maxFields)
  return { fields, omittedCount: all.length - fields.length, digest: hashText(JSON.stringify(content)) }
}

function listFields(label: string, value: unknown, depth: number): readonly CatalogField[] {
  if (isMapping(value) && depth < maxDepth)
    return Object.entries(value).flatMap(([key, child]) => listFields(key, child, depth + 1))
  const text = Array.isArray(value) ? value.map(formatValue).join(', ') || '(empty list)' : formatValue(value)
  return [{ label: truncate(label, maxLength), text: truncate(text, maxLength) }]
}

function formatValue(value: unknown): string {
  return typeof value === 'string' && value !== '' ? value : JSON.stringify(value)
}
