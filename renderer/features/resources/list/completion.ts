import type { LabelSuggestions } from '#shared/ipc/index.ts'
import { kindInfoForResource } from '#shared/kinds/index.ts'
import type { Resource } from '#shared/kube/index.ts'

/** The suggestions at the caret. Accepting one replaces the text between `from` and `to`. */
export interface Completion {
  readonly from: number
  readonly to: number
  readonly options: readonly CompletionOption[]
}

export interface CompletionOption {
  readonly text: string
  /** Shown after the text, e.g. the number of values. */
  readonly detail: string
}

/** A selector key and its known values. */
export interface SelectorKey {
  readonly key: string
  readonly values: readonly string[]
}

const maxOptions = 12

/** Completes the key or value at the caret. */
export function completeSelector(
  text: string,
  caret: number,
  knownKeys: readonly SelectorKey[],
): Completion | null {
  const prefix = text.slice(0, caret)
  const setMatch = /(?:^|,)\s*([^\s,=!()]+)\s+(?:not)?in\s*\(\s*(?:[^(),]*,)*\s*([^(),\s]*)$/.exec(prefix)
  if (setMatch !== null) return completeValue(caret, setMatch[1] ?? '', setMatch[2] ?? '', knownKeys)
  if (isInParentheses(prefix)) return null
  const valueMatch = /(?:^|,)\s*([^\s,=!()]+)\s*(?:!=|==|=)\s*([^\s,=!()]*)$/.exec(prefix)
  if (valueMatch !== null) return completeValue(caret, valueMatch[1] ?? '', valueMatch[2] ?? '', knownKeys)
  const keyMatch = /(?:^|,)\s*!?([^\s,=!()]*)$/.exec(prefix)
  if (keyMatch === null) return null
  const input = keyMatch[1] ?? ''
  const options = findMatches(
    knownKeys.map(entry => entry.key),
    input,
  ).map(match => ({ text: match, detail: formatValueCount(knownKeys, match) }))
  return createCompletion(caret, input, options)
}

function completeValue(
  caret: number,
  key: string,
  input: string,
  knownKeys: readonly SelectorKey[],
): Completion | null {
  const values = knownKeys.find(entry => entry.key === key)?.values ?? []
  return createCompletion(
    caret,
    input,
    findMatches(values, input).map(text => ({ text, detail: '' })),
  )
}

function createCompletion(
  caret: number,
  input: string,
  options: readonly CompletionOption[],
): Completion | null {
  const isExactMatch = options.length === 1 && options[0]?.text === input
  if (options.length === 0 || isExactMatch) return null
  return { from: caret - input.length, to: caret, options: options.slice(0, maxOptions) }
}

/** Returns the texts that contain the input, with prefix matches first. */
function findMatches(texts: readonly string[], input: string): readonly string[] {
  const query = input.toLowerCase()
  const matches = texts.filter(text => text !== '' && text.toLowerCase().includes(query))
  const rank = (text: string) => (text.toLowerCase().startsWith(query) ? 0 : 1)
  return [...matches].sort((a, b) => rank(a) - rank(b))
}

function isInParentheses(prefix: string): boolean {
  return prefix.lastIndexOf('(') > prefix.lastIndexOf(')')
}

function formatValueCount(knownKeys: readonly SelectorKey[], key: string): string {
  const count = knownKeys.find(entry => entry.key === key)?.values.length ?? 0
  return count === 0 ? '' : `${count} ${count === 1 ? 'value' : 'values'}`
}

export const getLabelKeys = (knownKeys: LabelSuggestions | null): readonly SelectorKey[] =>
  knownKeys?.labels ?? []

/** The field selectors that all kinds support. The namespace applies only to namespaced kinds. */
const commonFields = ['metadata.name', 'metadata.namespace']

/** Maps fields to the table columns that provide suggested values. */
const columnsByField: ReadonlyMap<string, string> = new Map([
  ['metadata.name', 'Name'],
  ['metadata.namespace', 'Namespace'],
  ['spec.nodeName', 'Node'],
  ['reason', 'Reason'],
])

/**
 * Returns the field selectors that the API server supports for a kind.
 * @param getValues returns a column's values in the loaded rows
 */
export function getFieldKeys(
  { group, resource }: Pick<Resource, 'group' | 'resource'>,
  isNamespaced: boolean,
  getValues: (column: string) => readonly string[],
): readonly SelectorKey[] {
  const common = commonFields
    .filter(key => isNamespaced || key !== 'metadata.namespace')
    .map(key => ({ key, values: [] }))
  const fields = Object.entries(kindInfoForResource({ group, resource })?.fieldSelectors ?? {})
  return [...fields.map(([key, values]) => ({ key, values })), ...common].map(entry => {
    const column = columnsByField.get(entry.key)
    return entry.values.length > 0 || column === undefined ? entry : { ...entry, values: getValues(column) }
  })
}
