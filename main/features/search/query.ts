import type { SearchHit } from '#shared/ipc/index.ts'
import { type LabelSelector, matchesLabels, parseLabelSelector } from '#shared/kube/index.ts'
import type { ObjectEntry } from './protobuf.ts'

export interface Query {
  /** Lowercase. Each keyword must match the object's name, kind or namespace. */
  readonly keywords: readonly string[]
  readonly selector: LabelSelector
  /** Why the text is invalid. Empty for a valid query. */
  readonly error: string
}

/** From best to worst. */
export const matchTypes: readonly SearchHit['match'][] = ['exact', 'prefix', 'substring', 'label']
export const noMatch: number = matchTypes.length

const maxKeywords = 8

/** Splits a query such as `deploy/web tier in (a, b)` into keywords and a label selector. */
export function parseQuery(text: string): Query {
  const normalized = text.replace(/\s+/g, ' ').replace(/ ?(,|!=|==?) ?/g, '$1')
  const terms = normalized.match(/(?: (?:not)?in ?\([^)]*\)?|\S)+/g) ?? []
  const isSelector = (term: string): boolean => /[=(]|^!/.test(term)
  const keywords = terms
    .filter(term => !isSelector(term))
    .flatMap(term => term.toLowerCase().split('/'))
    .filter(keyword => keyword !== '')
  const parsed = parseLabelSelector(terms.filter(isSelector).join(','))
  if (!parsed.ok) return invalidQuery(`Invalid label selector: ${parsed.problem.message}.`)
  if (keywords.length > maxKeywords) return invalidQuery(`A search can have at most ${maxKeywords} words.`)
  return { keywords, selector: parsed.selector, error: '' }
}

function invalidQuery(error: string): Query {
  return { keywords: [], selector: [], error }
}

/**
 * Returns a function that scores an object as an index into `matchTypes`, or `noMatch`. Keywords that name
 * the kind or namespace only narrow the search, so the name or labels must also match.
 */
export function createMatcher(
  { keywords, selector }: Query,
  kindNames: readonly string[],
): (entry: ObjectEntry) => number {
  const nameKeywords = keywords.filter(keyword => !kindNames.includes(keyword))
  return entry => {
    const name = entry.name.toLowerCase()
    let rank = -1
    for (const keyword of nameKeywords)
      if (keyword !== entry.namespace) rank = Math.max(rank, rankNameMatch(name, keyword))
    if (rank === noMatch || !matchesLabels(selector, entry.labels)) return noMatch
    if (rank >= 0) return rank
    rank = selector.length > 0 ? matchTypes.indexOf('label') : noMatch
    for (const keyword of keywords) rank = Math.min(rank, rankNameMatch(name, keyword))
    return rank
  }
}

function rankNameMatch(name: string, keyword: string): number {
  const position = name.indexOf(keyword)
  if (position < 0) return noMatch
  return matchTypes.indexOf(position > 0 ? 'substring' : name.length > keyword.length ? 'prefix' : 'exact')
}
