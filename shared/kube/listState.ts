import { type AppErrorBody, isNotInSnapshot } from '#shared/errors/index.ts'
import type { KubeObject } from './object.ts'

/** The load state of a list. Forbidden or still-loading objects are never treated as missing. */
export type ObjectListState =
  | {
      readonly state: 'known'
      readonly items: readonly KubeObject[]
      readonly staleSince: number | null
      /** Set if `items` may be incomplete. */
      readonly partialError?: AppErrorBody
      /** If a cluster-wide list is forbidden, the namespaces whose objects are all in `items`. */
      readonly readIn?: readonly string[]
    }
  | { readonly state: 'loading' }
  | { readonly state: 'unreadable'; readonly error: AppErrorBody }
  | { readonly state: 'notServed' }

export function itemsOf(list: ObjectListState): readonly KubeObject[] {
  return list.state === 'known' ? list.items : []
}

/** Returns the error that makes the list incomplete, or null if it is complete or still loading. */
export function getListError(list: ObjectListState): AppErrorBody | null {
  if (list.state === 'unreadable') return list.error
  return list.state === 'known' ? (list.partialError ?? null) : null
}

/** The load state of a kind that a view depends on, for banners and empty states. */
export interface SourceLoadState {
  readonly kind: string
  /** The kind adds no items to the result, but the status of an item can depend on it. */
  readonly isDetail?: boolean
  readonly state: 'loading' | 'live' | 'stale' | 'unreadable' | 'notServed'
  /** Present with `stale`: when the list was last current, in milliseconds since the epoch. */
  readonly since?: number
  /** Present with `unreadable`. Its message names the verb, resource and scope. */
  readonly error?: AppErrorBody
}

export function toSourceLoadState(kind: string, list: ObjectListState): SourceLoadState {
  if (list.state === 'known') {
    // A non-empty partial list from a snapshot counts as readable, so its manifests are still checked.
    if (list.partialError !== undefined && (list.items.length === 0 || !isNotInSnapshot(list.partialError)))
      return { kind, state: 'unreadable', error: list.partialError }
    return list.staleSince === null
      ? { kind, state: 'live' }
      : { kind, state: 'stale', since: list.staleSince }
  }
  return list.state === 'unreadable'
    ? { kind, state: list.state, error: list.error }
    : { kind, state: list.state }
}

/** Like `toSourceLoadState`, but every partial list counts as unreadable. */
export function toStrictLoadState(kind: string, list: ObjectListState): SourceLoadState {
  const error = getListError(list)
  return error === null ? toSourceLoadState(kind, list) : { kind, state: 'unreadable', error }
}

/** Returns a message for each source that is not live, without duplicates. */
export function getSourceWarnings(sources: readonly SourceLoadState[]): readonly string[] {
  const incomplete = sources.filter(({ state }) => state !== 'live')
  return [
    ...new Set(
      incomplete.map(({ kind, error }) => error?.message ?? `Could not load the current ${kind} objects.`),
    ),
  ]
}

/** Like `getSourceWarnings`, but a kind that is not served has no objects, and so is no gap. */
export function getSourceGaps(sources: readonly SourceLoadState[]): readonly string[] {
  return getSourceWarnings(sources.filter(({ state }) => state !== 'notServed'))
}

export const isLoading = (loadStates: readonly SourceLoadState[]): boolean =>
  loadStates.some(({ state }) => state === 'loading')
