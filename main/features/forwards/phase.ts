import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Forward } from '#shared/ipc/index.ts'
import type { CandidatePod } from './candidates.ts'
import { type ForwardTarget, formatTarget } from './target.ts'
import type { PodWatchStatus } from './targetPods.ts'

type PhaseWithReason = Pick<Forward, 'phase' | 'reason'>

/** Derives a running forward's phase from its Pods and the state of their watch. */
export function getForwardPhase(
  watchStatus: PodWatchStatus,
  pod: CandidatePod | null,
  candidates: readonly CandidatePod[],
  target: ForwardTarget,
): PhaseWithReason {
  switch (watchStatus.state) {
    case 'loading':
      return { phase: 'starting' }
    case 'failed':
      return { phase: 'failed', reason: watchStatus.reason }
    case 'stale':
      return { phase: pod === null ? 'waiting' : 'open', reason: watchStatus.reason }
    case 'synced': {
      if (pod !== null) return { phase: 'open' }
      const message = `${describeNoReadyPod(target, candidates)} New connections wait for a ready Pod.`
      return { phase: 'waiting', reason: { kind: 'gone', message } }
    }
  }
}

export function podTimeoutError(
  target: ForwardTarget,
  candidates: readonly CandidatePod[],
  timeoutMs: number,
): AppErrorBody {
  return {
    kind: 'gone',
    reason: 'NoPod',
    message: `${describeNoReadyPod(target, candidates)} The connection timed out after ${timeoutMs / 1000} s.`,
  }
}

export function podTerminatedError(target: ForwardTarget): AppErrorBody {
  return {
    kind: 'gone',
    reason: 'PodTerminated',
    message: `The connection closed because the target Pod for ${formatTarget(target)} terminated.`,
  }
}

function describeNoReadyPod(target: ForwardTarget, candidates: readonly CandidatePod[]): string {
  const name = formatTarget(target)
  if (target.podSource.type === 'pod')
    return candidates.length === 0 ? `${name} was not found.` : `${name} is not running.`
  if (candidates.length === 1) return `The Pod of ${name} is not ready.`
  if (candidates.length > 1) return `None of the ${candidates.length} Pods of ${name} is ready.`
  return target.podSource.type === 'slices'
    ? `${name} has no selector, and its EndpointSlices reference no Pods.`
    : `${name} has no Pods.`
}
