// Kubeconfig scalars keep their source text, because `no` and `0123` are valid names.
import { listOf } from '#shared/kube/index.ts'

/** Returns a scalar as a string, or '' for null, missing and non-scalar values. */
export function scalarText(value: unknown): string {
  if (typeof value === 'string') return /^(~|null|Null|NULL)$/.test(value) ? '' : value
  if (typeof value === 'number' || typeof value === 'boolean') return String(value)
  return ''
}

/** Accepts all YAML 1.1 spellings of true, as kubectl does. */
export function parseYamlBoolean(value: unknown): boolean {
  return /^(true|yes|on|y)$/i.test(scalarText(value))
}

export function rawTextList(value: unknown): readonly string[] {
  return listOf(value).map(rawText)
}

/** Like `scalarText`, but keeps strings verbatim, because `null` is a valid name or argument. */
export const rawText = (value: unknown): string => (typeof value === 'string' ? value : scalarText(value))
