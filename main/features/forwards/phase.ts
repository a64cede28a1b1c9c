import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Forward } from '#shared/ipc/index.ts'
import type { Candidate } from './candidates.ts'
import { type Target, targetName } from './target.ts'
import type { PodWatchStatus } from './targetPods.ts'

type Phase = Pick<Forward, 'phase' | 'reason'>

/** Derives a running forward's phase from its Pods and the state of their watch. */
export function getForwardPhase(
  watchStatus: PodWatchStatus,
  pod: Candidate | null,
  candidates: readonly Candidate[],
  target: Target,
): Phase {
  switch (watchStatus.state) {
    case 'reading':
      return { phase: 'starting' }
    case 'lost': // The Pods cannot be listed.
      return { phase: 'failed', reason: watchStatus.reason }
    case 'stale':
      return { phase: pod === null ? 'waiting' : 'open', reason: watchStatus.reason }
    case 'current':
      return pod === null
        ? { phase: 'waiting', reason: waitingReason(target, candidates) }
        : { phase: 'open' }
  }
}

function waitingReason(target: Target, candidates: readonly Candidate[]): AppErrorBody {
  return {
    kind: 'gone',
    message: `${describeNoReadyPod(target, candidates)} New connections wait for a ready Pod.`,
  }
}

export function podTimeoutError(
  target: Target,
  candidates: readonly Candidate[],
  timeoutMs: number,
): AppErrorBody {
  return {
    kind: 'gone',
    reason: 'NoPod',
    message: `${describeNoReadyPod(target, candidates)} The connection timed out after ${timeoutMs / 1000} s.`,
  }
}

export function podTerminatedError(target: Target): AppErrorBody {
  return {
    kind: 'gone',
    reason: 'PodOver',
    message: `The connection closed because the target Pod for ${targetName(target)} terminated.`,
  }
}

function describeNoReadyPod(target: Target, candidates: readonly Candidate[]): string {
  const name = targetName(target)
  if (target.pods.type === 'pod')
    return candidates.length === 0 ? `${name} was not found.` : `${name} is not running.`
  if (candidates.length === 1) return `The Pod of ${name} is not ready.`
  if (candidates.length > 1) return `None of the ${candidates.length} Pods of ${name} is ready.`
  return target.pods.type === 'slices'
    ? `${name} has no selector, and its EndpointSlices reference no Pods.`
    : `${name} has no Pods.`
}
