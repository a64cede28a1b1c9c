import type { ObjectWatch } from '#main/cluster/watch/index.ts'
import { nodeOf } from '#shared/apiserver/eviction/filters.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { OperationContext, Target } from '../targets.ts'

/** Used when a node's Pods cannot be watched. */
const pollIntervalMs = 3000

/** Tracks the Pods on draining nodes with one watch per node. Polls if the watch is forbidden or fails. */
export class PodTracker {
  readonly #ctx: OperationContext
  readonly #watches = new Map<string, ObjectWatch>()
  readonly #listeners = new Set<() => void>()
  /** UIDs of Pods that polling found to be deleted. */
  readonly #deletedUids = new Set<string>()

  constructor(ctx: OperationContext, pods: readonly Target[]) {
    this.#ctx = ctx
    const resource = pods[0]?.ref.resource
    if (resource === undefined) return
    for (const node of new Set(pods.map(nodeOf))) {
      const query = { resource, namespace: '', labelSelector: '', fieldSelector: `spec.nodeName=${node}` }
      const watch = ctx.watches.objects(ctx.api, query, 'objects')
      watch.subscribe(() => {
        for (const listener of this.#listeners) listener()
      })
      this.#watches.set(node, watch)
    }
  }

  /** Whether the Pod with this UID is known to be deleted. */
  isDeleted(pod: Target): boolean {
    const { uid = '' } = pod.object.metadata
    if (this.#deletedUids.has(uid)) return true
    const watch = this.#watchOf(pod)
    return watch?.isSynced === true && this.#getWatchedPod(pod)?.metadata.uid !== uid
  }

  /** Returns the last observed state of the Pod. */
  getLatest(pod: Target): Target {
    const object = this.#getWatchedPod(pod)
    const isSame = object !== undefined && object.metadata.uid === pod.object.metadata.uid
    return isSame ? { ...pod, object } : pod
  }

  /** Returns true once the Pod is deleted, or false at the deadline or on abort. */
  async waitForDeletion(pod: Target, deadline: number): Promise<boolean> {
    const { clock, signal } = this.#ctx
    const { promise, resolve } = Promise.withResolvers<void>()
    const check = (): void => {
      if (this.isDeleted(pod) || signal.aborted) resolve()
    }
    const remainingMs = deadline - clock.elapsed()
    const deadlineTimer = Number.isFinite(remainingMs) ? clock.after(Math.max(0, remainingMs), resolve) : null
    let pollTimer = clock.after(pollIntervalMs, () => void poll())
    const poll = async (): Promise<void> => {
      await this.#pollIfUnwatched(pod)
      check()
      pollTimer = clock.after(pollIntervalMs, () => void poll())
      if (!this.#listeners.has(check)) pollTimer.cancel()
    }
    this.#listeners.add(check)
    signal.addEventListener('abort', check)
    check()
    await promise
    this.#listeners.delete(check)
    signal.removeEventListener('abort', check)
    deadlineTimer?.cancel()
    pollTimer.cancel()
    return this.isDeleted(pod)
  }

  close(): void {
    for (const watch of this.#watches.values()) watch.release()
    this.#watches.clear()
  }

  async #pollIfUnwatched(pod: Target): Promise<void> {
    const phase = this.#watchOf(pod)?.phase.get().phase
    if (phase !== 'denied' && phase !== 'failed') return
    const { uid = '' } = pod.object.metadata
    try {
      const livePod = await this.#ctx.api.get(pod.ref, this.#ctx.signal)
      if (livePod.metadata.uid !== uid) this.#deletedUids.add(uid)
    } catch (error) {
      // Other errors do not prove that the Pod was deleted.
      if (isAppError(error) && error.body.kind === 'gone') this.#deletedUids.add(uid)
    }
  }

  #watchOf(pod: Target): ObjectWatch | undefined {
    return this.#watches.get(nodeOf(pod))
  }

  #getWatchedPod(pod: Target) {
    return this.#watchOf(pod)?.objects.get(`${pod.ref.namespace}/${pod.ref.name}`)
  }
}
