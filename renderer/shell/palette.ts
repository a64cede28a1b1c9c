import { matchScore } from '../ui/index.ts'

/** Something that the palette can do or go to. */
export interface PaletteItem {
  readonly id: string
  readonly group: 'Contexts' | 'Kinds' | 'Objects' | 'Views' | 'Actions'
  readonly title: string
  /** Behind the title: the API group, the namespace, the file. */
  readonly detail: string
  /** Other words that find it: short names, the singular. */
  readonly aliases: readonly string[]
  /** What stands behind the title finds it too, but after all that is called so. */
  readonly isFoundByDetail?: boolean
  readonly run: () => void
}

/** Only kinds match abbreviations, so that Enter never runs an action the user did not type. */
export function rank(item: Omit<PaletteItem, 'id' | 'run'>, text: string): number {
  const detail = item.isFoundByDetail ? item.detail : ''
  return matchScore({ ...item, detail, isAbbreviable: item.group === 'Kinds' }, text)
}

const groupOrder: readonly PaletteItem['group'][] = ['Kinds', 'Objects', 'Contexts', 'Views', 'Actions']

/** The best items, best first; equally good ones by group, shorter titles before longer ones. */
export function bestItems(
  items: readonly PaletteItem[],
  text: string,
  limit: number,
): readonly PaletteItem[] {
  return items
    .map(item => ({ item, score: rank(item, text) }))
    .filter(({ score }) => score > 0)
    .sort(
      (a, b) =>
        b.score - a.score ||
        groupOrder.indexOf(a.item.group) - groupOrder.indexOf(b.item.group) ||
        a.item.title.length - b.item.title.length,
    )
    .slice(0, limit)
    .map(({ item }) => item)
}
