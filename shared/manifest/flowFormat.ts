import { maxImplicitKeyLength, toYamlSafeJson, yamlKey, yamlScalar } from '#shared/diff/index.ts'
import { isMapping } from '#shared/kube/index.ts'

/** Formats a value in single-line flow style. Strings are double-quoted so JSON stays valid. */
export function formatFlowValue(value: unknown, quoteKeys: boolean): string {
  if (Array.isArray(value)) return `[${value.map(item => formatFlowValue(item, quoteKeys)).join(', ')}]`
  if (!isMapping(value)) return typeof value === 'string' ? toYamlSafeJson(value) : yamlScalar(value)
  const fields = Object.entries(value).filter(([, field]) => field !== undefined)
  return `{${fields.map(([name, field]) => formatFlowEntry(name, field, quoteKeys)).join(', ')}}`
}

export function formatFlowEntry(name: string, value: unknown, quoteKeys: boolean): string {
  const isPlain = !quoteKeys && !/^:|[,?[\]{}]/.test(name)
  const key = isPlain ? yamlKey(name) : toYamlSafeJson(name)
  const explicitKeyPrefix = !quoteKeys && key.length > maxImplicitKeyLength ? '? ' : ''
  return `${explicitKeyPrefix}${key}: ${formatFlowValue(value, quoteKeys)}`
}
