import type { LoadStatus } from '#shared/ipc/index.ts'
import { getListError, type ObjectListState } from '#shared/kube/index.ts'

export function combineLoadStatus(parts: readonly Partial<LoadStatus>[]): LoadStatus {
  const unreadableKinds = parts.flatMap(({ unreadable = [] }) => unreadable)
  return {
    complete: parts.every(({ complete }) => complete !== false),
    unreadable: [...new Map(unreadableKinds.map(entry => [entry.kind, entry])).values()],
    staleSince: parts.find(({ staleSince }) => typeof staleSince === 'number')?.staleSince ?? null,
  }
}

export function toLoadStatus(kind: string, list: ObjectListState): LoadStatus {
  const error = getListError(list)
  return {
    complete: list.state !== 'loading',
    unreadable: error === null ? [] : [{ kind, error }],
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
