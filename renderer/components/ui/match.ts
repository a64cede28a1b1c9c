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
export function matchScore(item: Searchable, text: string): number {
  const { aliases = [], detail = '', isAbbreviable = false } = item
  const wanted = text.trim().toLowerCase()
  if (wanted === '') return 1
  if (aliases.includes(wanted)) return 100
  const title = item.title.toLowerCase()
  if (title === wanted) return 95
  if (title.startsWith(wanted)) return 80
  if (aliases.some(alias => alias.startsWith(wanted))) return 70
  const words = wanted.split(/\s+/)
  const place = title.indexOf(wanted)
  if (place > 0 && !/[\p{L}\p{N}]/u.test(title[place - 1] ?? '')) return 60
  if (place > 0) return 40
  const all = [title, ...aliases, detail.toLowerCase()].join(' ')
  if (words.length > 1 && words.every(word => all.includes(word))) return 50
  if (all.includes(wanted)) return 30
  return isAbbreviable && wanted.length >= 3 && isAbbreviation(wanted, item.title) ? 10 : 0
}

/** Tracks all candidate positions at once, because backtracking is exponential on hostile names. */
function isAbbreviation(wanted: string, title: string): boolean {
  const starts = new Set([...title.matchAll(/^.|\p{Lu}/gu)].map(({ index }) => index))
  const lower = title.toLowerCase()
  let ends: ReadonlySet<number> = new Set([-1])
  for (const character of wanted) {
    const next = new Set<number>()
    const first = Math.min(...ends)
    for (let place = 0; place < lower.length; place++) {
      const canContinue = ends.has(place - 1) || (starts.has(place) && place > first)
      if (canContinue && lower[place] === character) next.add(place)
    }
    ends = next
  }
  return ends.size > 0
}
