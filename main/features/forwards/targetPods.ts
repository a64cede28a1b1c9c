import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ObjectWatch, Watches } from '#main/cluster/watch/index.ts'
import type { Unsubscribe } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { SourcePhase } from '#shared/ipc/index.ts'
import { allowsUnreadyPods, type CandidatePod, podToCandidate, slicesToCandidates } from './candidates.ts'
import { type ForwardTarget, getPodWatchTarget } from './target.ts'

export type PodWatchStatus =
  | { readonly state: 'loading' }
  | { readonly state: 'synced' }
  | { readonly state: 'stale' | 'failed'; readonly reason: AppErrorBody }

/** Watches the Pods that a port forward can connect to, either directly or through EndpointSlices. */
export class TargetPods {
  readonly #target: ForwardTarget
  readonly #watch: ObjectWatch

  constructor(api: ApiClient, watches: Pick<Watches, 'objects'>, target: ForwardTarget) {
    this.#target = target
    this.#watch = watches.objects(api, getPodWatchTarget(target), 'objects')
  }

  get watchStatus(): PodWatchStatus {
    if (this.#usesInitialPod) return { state: 'synced' }
    return toWatchStatus(this.#watch.phase.get(), this.#watch.isSynced)
  }

  get candidates(): readonly CandidatePod[] {
    const { service, podSource: source, object } = this.#target
    if (service !== null && source.type === 'slices')
      return slicesToCandidates(this.#watch.objects.values(), service)
    const options = { service, allowUnready: allowsUnreadyPods(this.#target) }
    const objects = this.#usesInitialPod ? [object] : [...this.#watch.objects.values()]
    return objects.map(pod => podToCandidate(pod, options))
  }

  subscribe(listener: () => void): Unsubscribe {
    return this.#watch.subscribe(listener)
  }

  close(): void {
    this.#watch.release()
  }

  /** Without permission to watch, a Pod target falls back to the initially fetched object. */
  get #usesInitialPod(): boolean {
    return this.#target.podSource.type === 'pod' && this.#watch.phase.get().phase === 'denied'
  }
}

function toWatchStatus(phase: SourcePhase, isSynced: boolean): PodWatchStatus {
  switch (phase.phase) {
    case 'waiting':
    case 'loading':
      return { state: isSynced ? 'synced' : 'loading' }
    case 'live':
    case 'relisting':
      return { state: 'synced' }
    case 'stale':
      return { state: 'stale', reason: phase.reason }
    case 'loginNeeded':
    case 'failed':
      return { state: isSynced ? 'stale' : 'failed', reason: phase.error }
    case 'denied':
    case 'kindNotFound':
      return { state: 'failed', reason: phase.error }
  }
}
