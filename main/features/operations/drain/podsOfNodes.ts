import type { ObjectWatch } from '#main/cluster/watch/index.ts'
import type { Unsubscribe } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { Setup, Target } from '../targets.ts'
import { nodeOf } from './sorting.ts'

interface Followed {
  readonly watch: ObjectWatch
  readonly unsubscribe: Unsubscribe
}

/** Used when a node's Pods cannot be watched. */
const readAgain = 3000

/** Tracks the Pods on draining nodes with one watch per node. Polls each Pod if watching is forbidden. */
export class PodsOfNodes {
  readonly #setup: Setup
  readonly #watches = new Map<string, Followed>()
  readonly #listeners = new Set<() => void>()
  /** UIDs of Pods that polling found to be deleted. */
  readonly #readGone = new Set<string>()

  constructor(setup: Setup, pods: readonly Target[]) {
    this.#setup = setup
    const resource = pods[0]?.ref.resource
    if (resource === undefined) return
    for (const node of new Set(pods.map(nodeOf))) {
      const target = { resource, namespace: '', labelSelector: '', fieldSelector: `spec.nodeName=${node}` }
      const watch = setup.watches.objects(setup.api, target, 'objects')
      const unsubscribe = watch.subscribe(() => {
        for (const listener of this.#listeners) listener()
      })
      this.#watches.set(node, { watch, unsubscribe })
    }
  }

  /** Whether the Pod with this UID is known to be deleted. */
  isGone(pod: Target): boolean {
    const { uid = '' } = pod.object.metadata
    if (this.#readGone.has(uid)) return true
    const watch = this.#watchOf(pod)
    return watch?.isSynced === true && this.#present(pod)?.metadata.uid !== uid
  }

  /** Returns the last observed state of the Pod. */
  latest(pod: Target): Target {
    const object = this.#present(pod)
    const isSame = object !== undefined && object.metadata.uid === pod.object.metadata.uid
    return isSame ? { ...pod, object } : pod
  }

  /** Returns true once the Pod is deleted, or false at the deadline or on abort. */
  async gone(pod: Target, until: number): Promise<boolean> {
    const { clock, signal } = this.#setup
    const { promise, resolve } = Promise.withResolvers<void>()
    const look = (): void => {
      if (this.isGone(pod) || signal.aborted) resolve()
    }
    const left = until - clock.elapsed()
    const timer = Number.isFinite(left) ? clock.after(Math.max(0, left), resolve) : null
    let reading = clock.after(readAgain, () => void read())
    const read = async (): Promise<void> => {
      await this.#readUnlessWatched(pod)
      look()
      reading = clock.after(readAgain, () => void read())
      if (!this.#listeners.has(look)) reading.cancel()
    }
    this.#listeners.add(look)
    signal.addEventListener('abort', look)
    look()
    await promise
    this.#listeners.delete(look)
    signal.removeEventListener('abort', look)
    timer?.cancel()
    reading.cancel()
    return this.isGone(pod)
  }

  close(): void {
    for (const { watch, unsubscribe } of this.#watches.values()) {
      unsubscribe()
      watch.release()
    }
    this.#watches.clear()
  }

  async #readUnlessWatched(pod: Target): Promise<void> {
    const phase = this.#watchOf(pod)?.phase.get().phase
    if (phase !== 'denied' && phase !== 'failed') return
    const { uid = '' } = pod.object.metadata
    try {
      const found = await this.#setup.api.get(pod.ref, this.#setup.signal)
      if (found.metadata.uid !== uid) this.#readGone.add(uid)
    } catch (error) {
      // Other errors do not prove that the Pod was deleted.
      if (isAppError(error) && error.body.kind === 'gone') this.#readGone.add(uid)
    }
  }

  #watchOf(pod: Target): ObjectWatch | undefined {
    return this.#watches.get(nodeOf(pod))?.watch
  }

  #present(pod: Target) {
    return this.#watchOf(pod)?.objects.get(`${pod.ref.namespace}/${pod.ref.name}`)
  }
}
