import { useEffect, useState } from 'react'
import { announceError } from '#renderer/components/ui/index.ts'
import { changeSettings, currentSettings, useSettings } from '#renderer/platform/live/index.ts'
import type { ListQuery } from '#renderer/routing/index.ts'
import type { Settings } from '#shared/ipc/index.ts'
import { ownValue } from '#shared/kube/index.ts'

export interface ColumnPreferences {
  readonly isWide: boolean
  readonly hidden: readonly string[]
  /** Widths in pixels by column name. Other columns fit their content. */
  readonly widths: Readonly<Record<string, number>>
}

const defaults: ColumnPreferences = { isWide: false, hidden: [], widths: {} }

/** Changes not yet reflected in the settings, by kind, so that consecutive changes build on each other. */
const pending = new Map<string, ColumnPreferences>()

/** Returns the columns specified in the URL, or else the saved preferences for the kind. */
export function useColumnPreferences(kind: string, query: ListQuery): ColumnPreferences {
  const saved = readPreferences(useSettings(), kind)
  useEffect(() => {
    if (JSON.stringify(pending.get(kind)) === JSON.stringify(saved)) pending.delete(kind)
  }, [kind, saved])
  return query.isWide || query.hidden.length > 0
    ? { ...saved, isWide: query.isWide, hidden: query.hidden }
    : saved
}

/** Saves column preferences for all lists of a kind. */
export function saveColumnPreferences(kind: string, patch: Partial<ColumnPreferences>): void {
  const settings = currentSettings()
  if (settings === null) return
  const { isWide, hidden, widths } = { ...(pending.get(kind) ?? readPreferences(settings, kind)), ...patch }
  const preferences = { isWide, hidden: [...hidden], widths: { ...widths } }
  pending.set(kind, preferences)
  changeSettings({ lists: { ...settings.lists, [kind]: preferences } }).catch((error: unknown) => {
    pending.delete(kind)
    announceError(error)
  })
}

function readPreferences(settings: Settings | null, kind: string): ColumnPreferences {
  return ownValue(settings?.lists, kind) ?? defaults
}

type Widths = ColumnPreferences['widths']

/**
 * Returns the widths and a resize function. Updates are optimistic, because key repeats arrive faster than
 * the settings are saved.
 */
export function useColumnWidths(
  kind: string,
  saved: Widths,
): readonly [Widths, (column: string, pixels: number | null) => void] {
  const [optimistic, setOptimistic] = useState<Widths | null>(null)
  const optimisticKey = JSON.stringify(optimistic)
  useEffect(() => {
    if (optimisticKey === JSON.stringify(saved)) setOptimistic(null)
  }, [optimisticKey, saved])
  const widths = optimistic ?? saved
  const resize = (column: string, pixels: number | null) => {
    const next = withColumnWidth(widths, column, pixels)
    setOptimistic(next)
    saveColumnPreferences(kind, { widths: next })
  }
  return [widths, resize]
}

/** Sets a column's width, or resets it if `pixels` is null. The result is sorted by name. */
export function withColumnWidth(widths: Widths, column: string, pixels: number | null): Widths {
  const others = Object.entries(widths).filter(([name]) => name !== column)
  const entries = pixels === null ? others : [...others, [column, pixels] as const]
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)))
}
