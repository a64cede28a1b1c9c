import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { Discovery, OverviewSource, SourcePhase } from '#shared/ipc/index.ts'
import { type ObjectListState, parseApiVersion } from '#shared/kube/index.ts'

/** The load state of a watch. `KindWatch` and `WatchSet` both derive their state from it. */
type LoadState = Pick<OverviewSource, 'state'> & Partial<OverviewSource>

export function loadStateOf(phase: SourcePhase, isSynced: boolean): LoadState {
  switch (phase.phase) {
    case 'waiting':
      return { state: 'loading' }
    case 'loading':
      return { state: 'loading', received: phase.received, expected: phase.total }
    case 'live':
      return { state: 'live' }
    case 'relisting':
      return phase.reason === undefined
        ? { state: 'live' }
        : { state: 'stale', since: phase.since, error: phase.reason }
    case 'stale':
      if (!isSynced && phase.reason.status !== undefined) return { state: 'unreadable', error: phase.reason }
      return { state: 'stale', since: phase.since, error: phase.reason }
    case 'kindNotFound':
      return isNotInSnapshot(phase.error)
        ? { state: 'unreadable', error: phase.error }
        : { state: 'notServed' }
    case 'loginNeeded':
    case 'denied':
    case 'failed':
      return isSynced && phase.since !== undefined
        ? { state: 'stale', since: phase.since, error: phase.error }
        : { state: 'unreadable', error: phase.error }
  }
}

/** Returns the state of a kind missing from discovery: `notServed` only if discovery succeeded. */
export function missingKindState(
  { readAt, failures }: Discovery,
  group: string,
): Exclude<ObjectListState, { state: 'known' }> {
  const failure = failures.find(entry => parseApiVersion(entry.groupVersion).group === group)
  if (failure !== undefined) return { state: 'unreadable', error: failure.error }
  return { state: readAt === 0 ? 'loading' : 'notServed' }
}
