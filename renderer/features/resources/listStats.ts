import { create } from 'zustand'
import type { SyncStatus } from '#renderer/components/table/index.ts'
import { ownValue } from '#shared/kube/index.ts'

/** The statistics that an open list publishes to the app shell. */
export interface ListStats {
  readonly matchCount: number
  readonly total: number
  readonly changesPerSecond: number
  readonly contextCount: number
  readonly syncStatus: SyncStatus
}

const store = create<Readonly<Record<string, ListStats | null>>>()(() => ({}))

/** Identifies a list by context and unversioned kind. */
export function listKey(context: string, kind: string): string {
  return `${context}\n${kind}`
}

export function publishListStats(key: string, value: ListStats | null): void {
  store.setState({ [key]: value })
}

/** Returns a list's statistics, or null if the list is not open. */
export function useListStats(key: string): ListStats | null {
  return store(lists => ownValue(lists, key) ?? null)
}
