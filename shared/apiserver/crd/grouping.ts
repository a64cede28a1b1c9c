import type { CrdChange, CrdEffect, FieldEffect } from './types.ts'

/** Most severe first. */
const effectTitles: ReadonlyMap<CrdEffect, string> = new Map([
  ['unreadable', 'Cannot be read'],
  ['losesData', 'Loses data'],
  ['rejectsUpdates', 'Updates can be rejected'],
  ['cannotRecreate', 'Cannot be recreated or restored'],
  ['breaksApply', 'Server-side apply fails'],
  ['changesValue', 'A default changes a value'],
])

interface EffectGroup<Item> {
  readonly effect: CrdEffect
  readonly title: string
  /** Each item keeps only its entries for this effect. */
  readonly items: readonly Item[]
}

export const isBreakingEffect = ({ effect }: Pick<FieldEffect, 'effect'>): boolean =>
  effect !== 'changesValue'

export function groupByEffect<Item extends { readonly effects: readonly FieldEffect[] }>(
  allItems: readonly Item[],
): readonly EffectGroup<Item>[] {
  return [...effectTitles].flatMap(([effect, title]) => {
    const items = allItems
      .map(item => ({ ...item, effects: item.effects.filter(entry => entry.effect === effect) }))
      .filter(({ effects }) => effects.length > 0)
    return items.length === 0 ? [] : { effect, title, items }
  })
}

/** Merges changes that are the same in several versions. `version` then lists them all. */
export function mergeVersions<Change extends CrdChange>(changes: readonly Change[]): readonly Change[] {
  const groups = Map.groupBy(changes, change => JSON.stringify({ ...change, version: '' }))
  return [...groups.values()].flatMap(group => {
    const version = [...new Set(group.map(change => change.version))].join(', ')
    return group[0] ? { ...group[0], version } : []
  })
}
