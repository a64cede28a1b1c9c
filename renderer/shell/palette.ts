import { scoreMatch } from '#renderer/components/ui/index.ts'
import type { SearchHit } from '#shared/ipc/index.ts'

/** A command or navigation target in the palette. */
export interface PaletteItem {
  readonly id: string
  readonly group: 'Causes' | 'Contexts' | 'Kinds' | 'Objects' | 'Views' | 'Actions'
  readonly title: string
  /** Shown after the title, such as the API group, namespace or file. */
  readonly detail: string
  /** Additional search terms, such as short names and the singular. */
  readonly aliases: readonly string[]
  /** Also searches `detail`. These matches rank below name matches. */
  readonly isDetailSearchable?: boolean
  /** Set for objects, which the search has already matched and ranked. */
  readonly object?: { readonly match: SearchHit['match']; readonly contextName: string }
  /** The full name of the context, shown on hover. */
  readonly tooltip?: string | undefined
  readonly run: () => void
}

/** Uses the `scoreMatch` scale. An exact object match ranks between exact and prefix kind matches. */
const objectScores: Readonly<Record<SearchHit['match'], number>> = {
  exact: 90,
  prefix: 55,
  substring: 35,
  label: 35,
}

/** Only kinds match abbreviations, so that Enter never runs an action the user did not type. */
export function scoreItem(item: Omit<PaletteItem, 'id' | 'run'>, query: string): number {
  if (item.object !== undefined) return objectScores[item.object.match]
  const detail = item.isDetailSearchable ? item.detail : ''
  return scoreMatch({ ...item, detail, isAbbreviable: item.group === 'Kinds' }, query)
}

const groupOrder: readonly PaletteItem['group'][] = ['Kinds', 'Objects', 'Contexts', 'Views', 'Actions']

/** Returns the top matches, sorted by score, then group, then title length. */
export function findBestMatches(
  items: readonly PaletteItem[],
  query: string,
  limit: number,
): readonly PaletteItem[] {
  return items
    .map(item => ({ item, score: scoreItem(item, query) }))
    .filter(({ score }) => score > 0)
    .sort(
      (a, b) =>
        b.score - a.score ||
        groupOrder.indexOf(a.item.group) - groupOrder.indexOf(b.item.group) ||
        (a.item.object === undefined ? a.item.title.length - b.item.title.length : 0),
    )
    .slice(0, limit)
    .map(({ item }) => item)
}

/** Whether the query is the full name of a kind, context, view or command, which no object can outrank. */
export function isExactMatch(item: PaletteItem | undefined, query: string): boolean {
  return item !== undefined && scoreItem(item, query) > objectScores.exact
}

/**
 * Returns how long to delay Enter while the search may still find a better match than `best`, measured from
 * the last keystroke.
 */
export function getEnterDelayMs(best: PaletteItem | undefined, query: string): number {
  if (best === undefined) return Number.POSITIVE_INFINITY
  if (best.object !== undefined) return 3000
  // Object names contain no spaces, so a multi-word query does not need to wait for the search.
  return /\s/.test(query.trim()) ? 0 : 500
}

/**
 * Keeps the rows that the user has seen in their order, and puts new rows after them.
 * @param isTruncated whether `items` was cut off at a limit; if so, all seen rows are kept
 */
export function stabilizeOrder(
  items: readonly PaletteItem[],
  seen: readonly PaletteItem[],
  isTruncated: boolean,
): readonly PaletteItem[] {
  const isIn = (list: readonly PaletteItem[], { id }: PaletteItem): boolean =>
    list.some(item => item.id === id)
  return [
    ...seen.filter(item => isTruncated || isIn(items, item)),
    ...items.filter(item => !isIn(seen, item)),
  ]
}
