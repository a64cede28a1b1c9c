import type { LoadStatus } from '#shared/ipc/index.ts'
import { getListError, type ObjectListState } from '#shared/kube/index.ts'

export type UnreadableKind = LoadStatus['unreadable'][number]

/** Keeps the last entry of each kind. A namespace counts as read only if every entry has read it. */
export function mergeUnreadable(entries: readonly UnreadableKind[]): readonly UnreadableKind[] {
  const byKind = new Map<string, UnreadableKind>()
  for (const { readIn: own = [], ...entry } of entries) {
    const previous = byKind.get(entry.kind)
    const readIn = own.filter(name => previous === undefined || previous.readIn?.includes(name))
    byKind.set(entry.kind, readIn.length === 0 ? entry : { ...entry, readIn })
  }
  return [...byKind.values()]
}

export function combineLoadStatus(parts: readonly Partial<LoadStatus>[]): LoadStatus {
  const unreadableKinds = parts.flatMap(({ unreadable = [] }) => unreadable)
  return {
    complete: parts.every(({ complete }) => complete !== false),
    unreadable: mergeUnreadable(unreadableKinds),
    staleSince: parts.find(({ staleSince }) => typeof staleSince === 'number')?.staleSince ?? null,
  }
}

export function toLoadStatus(kind: string, list: ObjectListState): LoadStatus {
  const error = getListError(list)
  return {
    complete: list.state !== 'loading',
    unreadable:
      error === null
        ? []
        : [{ kind, error, ...(list.state === 'known' && list.readIn && { readIn: list.readIn }) }],
    staleSince: list.state === 'known' ? list.staleSince : null,
  }
}

/** Why a result may be missing objects. Empty if everything that it read is complete and current. */
export function describeLoadGaps({ complete, unreadable, staleSince }: LoadStatus): readonly string[] {
  return [
    ...unreadable.map(({ error }) => error.message),
    ...(complete ? [] : ['Loading the objects timed out.']),
    ...(staleSince === null ? [] : ['The connection was lost, so the objects may be out of date.']),
  ]
}
