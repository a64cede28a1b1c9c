import { create } from 'zustand'
import type { SyncStatus } from '#renderer/components/table/index.ts'

/** The statistics that an open list publishes to the app shell. */
export interface ListStats {
  readonly matchCount: number
  readonly total: number
  readonly changesPerSecond: number
  readonly contextCount: number
  readonly syncStatus: SyncStatus
}

const store = create<{ readonly lists: Readonly<Record<string, ListStats>> }>()(() => ({ lists: {} }))

/** Identifies a list by context and unversioned kind. */
export function listKey(context: string, kind: string): string {
  return `${context}\n${kind}`
}

export function publishListStats(key: string, value: ListStats | null): void {
  store.setState(({ lists }) => {
    const { [key]: _, ...others } = lists
    return { lists: value === null ? others : { ...others, [key]: value } }
  })
}

/** Returns a list's statistics, or null if the list is not open. */
export function useListStats(key: string): ListStats | null {
  return store(state => (Object.hasOwn(state.lists, key) ? (state.lists[key] ?? null) : null))
}
