import { type AppErrorBody, isNotInDump } from '#shared/errors/index.ts'
import type { KubeObject } from './object.ts'

/** The load state of a list. Forbidden or still-loading objects are never treated as missing. */
export type Known =
  | {
      readonly state: 'known'
      readonly items: readonly KubeObject[]
      readonly staleSince: number | null
      /** Set if `items` may be incomplete. */
      readonly partial?: AppErrorBody
    }
  | { readonly state: 'loading' }
  | { readonly state: 'unreadable'; readonly error: AppErrorBody }
  | { readonly state: 'notServed' }

export function itemsOf(known: Known): readonly KubeObject[] {
  return known.state === 'known' ? known.items : []
}

/** Returns the error that makes the list incomplete, or null if it is complete or still loading. */
export function gapOf(known: Known): AppErrorBody | null {
  if (known.state === 'unreadable') return known.error
  return known.state === 'known' ? (known.partial ?? null) : null
}

/** The load state of a kind that a view depends on, for banners and empty states. */
export interface SourceNote {
  readonly kind: string
  readonly state: 'loading' | 'live' | 'stale' | 'unreadable' | 'notServed'
  /** Present with `stale`: milliseconds since the epoch. */
  readonly since?: number
  /** Present with `unreadable`: verb, resource and scope. */
  readonly error?: AppErrorBody
}

export function noteOf(kind: string, known: Known): SourceNote {
  if (known.state === 'known') {
    // Manifests in a snapshot are checked as they are, although the cluster may have more.
    if (known.partial !== undefined && (known.items.length === 0 || !isNotInDump(known.partial)))
      return { kind, state: 'unreadable', error: known.partial }
    return known.staleSince === null
      ? { kind, state: 'live' }
      : { kind, state: 'stale', since: known.staleSince }
  }
  return known.state === 'unreadable'
    ? { kind, state: known.state, error: known.error }
    : { kind, state: known.state }
}

/** Like `toSourceNote`, but every partial list counts as unreadable. */
export function strictNote(kind: string, known: Known): SourceNote {
  const error = gapOf(known)
  return error === null ? noteOf(kind, known) : { kind, state: 'unreadable', error }
}

/** Returns a message for each source that is stale, unreadable or still loading. */
export function sourceGaps(notes: readonly SourceNote[]): readonly string[] {
  const gaps = notes.filter(({ state }) => state !== 'live')
  return [
    ...new Set(
      gaps.map(({ kind, error }) => error?.message ?? `Could not load the current ${kind} objects.`),
    ),
  ]
}
