/** Turns the JSON of a command into a compact tool result that starts with its verdicts and totals. */
import { type Fields, fieldsOf, isMapping, textAt } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'

const summaryKeys = ['version', 'verdict', 'summary', 'totals', 'status']
const gapKeys = ['incomplete', 'gaps']
/** The fields that classify the items of a list. */
const outcomeKeys = ['verdict', 'outcome', 'effect', 'severity']
const severeOutcomes = new Set(['denied', 'failed', 'high'])
const uneventfulOutcomes = new Set(['allowed', 'passed', 'notMatched', 'skipped', 'info'])
const maxTextLength = 2000
/** A mapping with more keys contains data, such as counts by namespace, and is shortened like a list. */
const maxRecordKeys = 50

/** Always returns valid JSON. `omittedItems` counts what was left out to stay within `maxBytes`, by path. */
export function formatResult(output: Fields, maxBytes: number): string {
  const counts = countItems(output)
  const format = (content: Fields, omittedItems?: Fields): string =>
    JSON.stringify({
      ...pick(content, summaryKeys),
      counts,
      omittedItems,
      ...pick(content, gapKeys),
      ...content,
    })
  const fits = (text: string): boolean => Buffer.byteLength(text) <= maxBytes
  const complete = format(output)
  if (fits(complete)) return complete
  let best: string | undefined
  let low = 0
  let high = maxBytes
  while (low <= high) {
    // Grows from below, because a large attempt costs as much as the whole output.
    const maxItems = Math.min(2 * low + 1, Math.floor((low + high) / 2))
    const { content, omittedItems } = shorten(output, maxItems)
    const text = format(content, omittedItems)
    if (fits(text)) {
      best = text
      low = maxItems + 1
    } else high = maxItems - 1
  }
  const { version, verdict, ...details } = output
  const sizes = Object.entries(details).map(([key, value]) => [
    `.${key}`,
    Array.isArray(value) ? value.length : 1,
  ])
  return best ?? format({ version, verdict }, Object.fromEntries(sizes))
}

function pick(fields: Fields, keys: readonly string[]): Fields {
  return Object.fromEntries(keys.map(key => [key, fields[key]]))
}

function outcomeOf(item: unknown): string {
  return outcomeKeys.map(key => textAt(item, key)).find(Boolean) ?? ''
}

function podOutcomeOf(item: unknown): string {
  const verdict = textAt(item, 'pods', 'verdict')
  return verdict === 'incomplete' ? 'unknown' : verdict
}

/** For example `{ traces: { total: 3, allowed: 2, denied: 1 } }`. Empty lists are left out. */
function countItems(output: Fields): Fields {
  const entries = Object.entries(output).flatMap(([key, items]) => {
    if (!Array.isArray(items) || items.length === 0) return []
    const groups = Map.groupBy(items.map(outcomeOf).filter(Boolean), outcome => outcome)
    const byOutcome = Object.fromEntries([...groups].map(([outcome, { length }]) => [outcome, length]))
    const byPodVerdict = Map.groupBy(items, podOutcomeOf)
    const podsDenied = byPodVerdict.get('denied')?.length
    const podsUnknown = byPodVerdict.get('unknown')?.length
    return [[key, { total: items.length, ...byOutcome, podsDenied, podsUnknown }]]
  })
  return Object.fromEntries(entries)
}

/** Lower is more important. A workload can be allowed although its Pods are denied or unknown. */
function rankOf(item: unknown): number {
  const outcome = outcomeOf(item)
  const podOutcome = podOutcomeOf(item)
  if (severeOutcomes.has(outcome) || podOutcome === 'denied') return 0
  return uneventfulOutcomes.has(outcome) && podOutcome !== 'unknown' ? 2 : 1
}

function shorten(output: Fields, maxItems: number): Readonly<Record<'content' | 'omittedItems', Fields>> {
  const omitted = new Map<string, number>()
  const countOmitted = (path: string, count: number): void => {
    if (count > 0) omitted.set(path, (omitted.get(path) ?? 0) + count)
  }
  const visit = (value: unknown, path: string): unknown => {
    if (typeof value === 'string') return truncate(value, maxTextLength)
    if (Array.isArray(value)) {
      const items = path.endsWith('.steps')
        ? value.filter(step => !uneventfulOutcomes.has(outcomeOf(step)))
        : value
      const kept =
        items.length > maxItems ? items.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, maxItems) : items
      countOmitted(path, value.length - kept.length)
      return kept.map(item => visit(item, `${path}[]`))
    }
    if (!isMapping(value)) return value
    // A trace repeats the caller's object.
    const hasEcho = 'steps' in value && isMapping(value.object)
    if (hasEcho) countOmitted(`${path}.object`, 1)
    const entries = Object.entries(hasEcho ? { ...value, object: null } : value)
    const kept = entries.slice(0, Math.max(maxItems, maxRecordKeys))
    countOmitted(path, entries.length - kept.length)
    return Object.fromEntries(kept.map(([key, child]) => [key, visit(child, `${path}.${key}`)]))
  }
  const content = fieldsOf(visit(output, ''))
  return { content, omittedItems: Object.fromEntries(omitted) }
}
