export interface Searchable {
  readonly title: string
  /** Other lowercase names, such as short names. */
  readonly aliases?: readonly string[] | undefined
  /** Searched too, but ranked below any match in the title or aliases. */
  readonly detail?: string | undefined
  /** Also matches word prefixes: `disrbud` finds PodDisruptionBudgets. Never set this for actions. */
  readonly isAbbreviable?: boolean
}

/** Scores a match from 0 (none) to 100. An exact alias wins, so that `po` always means Pods. */
export function scoreMatch(item: Searchable, text: string): number {
  const { aliases = [], detail = '', isAbbreviable = false } = item
  const query = text.trim().toLowerCase()
  if (query === '') return 1
  if (aliases.includes(query)) return 100
  const title = item.title.toLowerCase()
  if (title === query) return 95
  if (title.startsWith(query)) return 80
  if (aliases.some(alias => alias.startsWith(query))) return 70
  const words = query.split(/\s+/)
  const position = title.indexOf(query)
  if (position > 0 && !/[\p{L}\p{N}]/u.test(title[position - 1] ?? '')) return 60
  if (position > 0) return 40
  const haystack = [title, ...aliases, detail.toLowerCase()].join(' ')
  if (words.length > 1 && words.every(word => haystack.includes(word))) return 50
  if (haystack.includes(query)) return 30
  return isAbbreviable && query.length >= 3 && isAbbreviation(query, item.title) ? 10 : 0
}

/** Tracks all candidate positions at once, because backtracking is exponential on hostile names. */
function isAbbreviation(query: string, title: string): boolean {
  const wordStarts = new Set([...title.matchAll(/^.|\p{Lu}/gu)].map(({ index }) => index))
  const lowerTitle = title.toLowerCase()
  let matchEnds: ReadonlySet<number> = new Set([-1])
  for (const character of query) {
    const next = new Set<number>()
    const earliestEnd = Math.min(...matchEnds)
    for (let position = 0; position < lowerTitle.length; position++) {
      const canContinue = matchEnds.has(position - 1) || (wordStarts.has(position) && position > earliestEnd)
      if (canContinue && lowerTitle[position] === character) next.add(position)
    }
    matchEnds = next
  }
  return matchEnds.size > 0
}
