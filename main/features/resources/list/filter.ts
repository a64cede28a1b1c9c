import { columnKey } from '#shared/ipc/index.ts'
import { healthText } from '#shared/kinds/index.ts'
import { isAllReady } from '#shared/kube/index.ts'
import { getCellText } from './cells.ts'
import type { StoredRow } from './rowStore.ts'

/** Must depend only on the row, not on the current time. */
export type RowFilter = (row: StoredRow) => boolean

const matchAll: RowFilter = () => true

/**
 * Parses a case-insensitive table filter. All terms must match:
 * - `text` or `"two words"` matches a substring, and `a|b` matches either.
 * - `column=value` and `column!=value` compare a whole cell, and also accept `|`. If the column does not
 * exist, the term is plain text, so `app=web` finds a displayed label.
 * - `is:ready` and `is:unready` check the Ready cell (`2/3`), or Ready against Desired.
 * - `is:degraded` and the other health states match by health. `is:none` matches rows without one.
 * A context matches by its full name or its label.
 */
export function parseFilter(
  text: string,
  getContextName: (context: string) => string,
  getContextLabel = getContextName,
): RowFilter {
  const terms = [...text.toLowerCase().matchAll(/(?:[^\s"]|"[^"]*"?)+/g)].map(([term]) =>
    term.replaceAll('"', ''),
  )
  const matchers = terms.filter(term => term !== '').map(term => compileTerm(term))
  if (matchers.length === 0) return matchAll
  const getContextNames = (context: string): string[] => [getContextName(context), getContextLabel(context)]
  return row => {
    const rowText = new RowText(row, getContextNames)
    return matchers.every(matches => matches(rowText))
  }
}

type TermMatcher = (row: RowText) => boolean

function compileTerm(term: string): TermMatcher {
  const [, readiness] = /^is:(ready|unready)$/.exec(term) ?? []
  if (readiness !== undefined) {
    return row => {
      const cell = (name: string) => row.cell(name) ?? ''
      return isAllReady(cell('ready'), cell('desired')) === (readiness === 'ready')
    }
  }
  const [, state] = /^is:(healthy|progressing|degraded|suspended|unknown|none)$/.exec(term) ?? []
  if (state !== undefined) return row => row.healthState === state
  const alternatives = term.split('|').filter(part => part !== '')
  const comparison = /^([^=!|]+)(!?=)(.*)$/.exec(term)
  const containsText: TermMatcher = row => alternatives.some(part => row.text.includes(part))
  if (comparison === null) return alternatives.length === 0 ? () => true : containsText
  const [, column = '', operator, operand = ''] = comparison
  const name = columnKey(column)
  const values = operand.split('|')
  if (name === 'context')
    return row =>
      row.contextNames.some(candidate => values.includes(candidate.toLowerCase())) === (operator === '=')
  return row => {
    const cell = row.cell(name)
    if (cell === null) return containsText(row)
    return values.includes(cell) === (operator === '=')
  }
}

/** Lazily computes a row's lowercase text. */
class RowText {
  readonly #row: StoredRow
  readonly #getContextNames: (context: string) => string[]
  #text: string | null = null

  constructor(row: StoredRow, getContextNames: (context: string) => string[]) {
    this.#row = row
    this.#getContextNames = getContextNames
  }

  get contextNames(): string[] {
    return this.#getContextNames(this.#row.store.context)
  }

  get text(): string {
    this.#text ??= this.#allText().toLowerCase()
    return this.#text
  }

  get healthState(): string {
    return this.#row.store.healthOf(this.#row)?.state ?? 'none'
  }

  /** Returns null if the kind has no such column. */
  cell(name: string): string | null {
    const { store, cells } = this.#row
    if (name === 'name') return this.#row.name.toLowerCase()
    if (name === 'namespace') return this.#row.namespace.toLowerCase()
    if (name === 'health' && store.needsHealthColumn) return healthText(this.#row.health).toLowerCase()
    const index = store.columns.findIndex(column => columnKey(column.name) === name)
    return index < 0 ? null : getCellText(cells[index] ?? null).toLowerCase()
  }

  #allText(): string {
    const { store, namespace, name, cells } = this.#row
    let text = `${this.contextNames.join('\n')}\n${namespace}\n${name}`
    for (let index = 0; index < cells.length; index++) {
      // Skip ages, whose text changes over time.
      if (store.columns[index]?.type !== 'date') text += `\n${getCellText(cells[index] ?? null)}`
    }
    return store.needsHealthColumn ? `${text}\n${healthText(this.#row.health)}` : text
  }
}
