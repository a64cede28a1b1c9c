import { useEffect, useState } from 'react'
import { announceError } from '#renderer/components/ui/index.ts'
import { changeSettings, currentSettings, useSettings } from '#renderer/platform/live/index.ts'
import type { ListQuery } from '#renderer/routing/index.ts'
import type { Settings } from '#shared/ipc/index.ts'

/** The column preferences for a kind. */
export interface ColumnChoice {
  readonly isWide: boolean
  readonly hidden: readonly string[]
  /** Widths in pixels by column name. Other columns fit their content. */
  readonly widths: Readonly<Record<string, number>>
}

const asServed: ColumnChoice = { isWide: false, hidden: [], widths: {} }

/** Changes not yet reflected in the settings, by kind, so that consecutive changes build on each other. */
const pending = new Map<string, ColumnChoice>()

/** Returns the columns specified in the URL, or else the saved preferences for the kind. */
export function useColumnChoice(kind: string, query: ListQuery): ColumnChoice {
  const kept = chosen(useSettings(), kind)
  useEffect(() => {
    if (JSON.stringify(pending.get(kind)) === JSON.stringify(kept)) pending.delete(kind)
  }, [kind, kept])
  return query.isWide || query.hidden.length > 0
    ? { ...kept, isWide: query.isWide, hidden: query.hidden }
    : kept
}

/** Saves column preferences for all lists of a kind. */
export function keepColumns(kind: string, part: Partial<ColumnChoice>): void {
  const settings = currentSettings()
  if (settings === null) return
  const { isWide, hidden, widths } = { ...(pending.get(kind) ?? chosen(settings, kind)), ...part }
  const choice = { isWide, hidden: [...hidden], widths: { ...widths } }
  pending.set(kind, choice)
  changeSettings({ lists: { ...settings.lists, [kind]: choice } }).catch((error: unknown) => {
    pending.delete(kind)
    announceError(error)
  })
}

function chosen(settings: Settings | null, kind: string): ColumnChoice {
  if (settings === null || !Object.hasOwn(settings.lists, kind)) return asServed
  return settings.lists[kind] ?? asServed
}

type Widths = ColumnChoice['widths']

/**
 * Returns the widths and a resize function. Updates are optimistic, because key repeats arrive faster than
 * the settings are saved.
 */
export function useWidths(
  kind: string,
  kept: Widths,
): readonly [Widths, (column: string, pixels: number | null) => void] {
  const [passing, setPassing] = useState<Widths | null>(null)
  const text = JSON.stringify(passing)
  useEffect(() => {
    if (text === JSON.stringify(kept)) setPassing(null)
  }, [text, kept])
  const widths = passing ?? kept
  const resize = (column: string, pixels: number | null) => {
    const next = resized(widths, column, pixels)
    setPassing(next)
    keepColumns(kind, { widths: next })
  }
  return [widths, resize]
}

/** Sets a column's width, or resets it if `pixels` is null. The result is sorted by name. */
export function resized(widths: Widths, column: string, pixels: number | null): Widths {
  const others = Object.entries(widths).filter(([name]) => name !== column)
  const all = pixels === null ? others : [...others, [column, pixels] as const]
  return Object.fromEntries(all.sort(([a], [b]) => (a < b ? -1 : 1)))
}
