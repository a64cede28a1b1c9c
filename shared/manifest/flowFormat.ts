import { doubleQuoted, maxImplicitKeyLength, yamlKey, yamlScalar } from '#shared/diff/index.ts'
import { isMapping } from '#shared/kube/index.ts'

/** Formats a value in single-line flow style. Strings are double-quoted so JSON stays valid. */
export function formatFlowValue(value: unknown, hasQuotedKeys: boolean): string {
  if (Array.isArray(value)) return `[${value.map(item => formatFlowValue(item, hasQuotedKeys)).join(', ')}]`
  if (!isMapping(value)) return typeof value === 'string' ? doubleQuoted(value) : yamlScalar(value)
  const fields = Object.entries(value).filter(([, field]) => field !== undefined)
  return `{${fields.map(([name, field]) => formatFlowEntry(name, field, hasQuotedKeys)).join(', ')}}`
}

export function formatFlowEntry(name: string, value: unknown, hasQuotedKeys: boolean): string {
  const isPlain = !hasQuotedKeys && !/^:|[,?[\]{}]/.test(name)
  const key = isPlain ? yamlKey(name) : doubleQuoted(name)
  const marker = !hasQuotedKeys && key.length > maxImplicitKeyLength ? '? ' : ''
  return `${marker}${key}: ${formatFlowValue(value, hasQuotedKeys)}`
}
