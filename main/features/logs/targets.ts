import type { ApiClient } from '#main/cluster/api/index.ts'
import type { SummaryStore } from '#main/cluster/live/index.ts'
import type { ObjectWatch, SharedWatch, Watches } from '#main/cluster/watch/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { LogTarget, SourcePhase } from '#shared/ipc/index.ts'
import { podSelectorQuery } from '#shared/kinds/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { type PodRecord, podStoreFactory, toPodRecord } from './pods.ts'

const podResource = { group: '', version: 'v1', resource: 'pods' }
/** Used if the user can get a Pod but cannot watch Pods. */
const pollIntervalMs = 5000

export interface LogTargetWatcherOptions {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects' | 'share'>
  readonly clock: Clock
  /** Called when the Pods or problems may have changed. */
  readonly onChange: () => void
}

/** Watches the Pods whose logs are shown. If an owner selects them, also watches its selector. */
export class LogTargetWatcher {
  readonly #target: LogTarget
  readonly #options: LogTargetWatcherOptions
  #ownerWatch: ObjectWatch | null = null
  #podWatch: {
    readonly watch: SharedWatch<SummaryStore<PodRecord>>
    readonly stop: () => void
    readonly key: string
  } | null = null
  #ownerError: AppErrorBody | null = null
  /** Set when a single Pod is polled because watching is forbidden. */
  #polledPod: PodRecord | null = null
  #pollTimer: Timer | null = null
  readonly #abortController = new AbortController()

  constructor(target: LogTarget, options: LogTargetWatcherOptions) {
    this.#target = target
    this.#options = options
    if (target.type === 'selector') this.#watchPods(target.namespace, target.labelSelector, '')
    else if (isPod(target.ref)) this.#watchPods(target.ref.namespace, '', `metadata.name=${target.ref.name}`)
    else this.#watchOwner(target.ref)
  }

  /** True once the initial Pod list has loaded. */
  get isSynced(): boolean {
    return this.#podWatch?.watch.isSynced === true || this.#polledPod !== null
  }

  get pods(): readonly PodRecord[] {
    if (this.#polledPod !== null) return [this.#polledPod]
    return [...(this.#podWatch?.watch.store.summaries.values() ?? [])]
  }

  get problems(): readonly AppErrorBody[] {
    const watchError = this.#polledPod === null ? errorOf(this.#podWatch?.watch.phase.get()) : null
    return [this.#ownerError, watchError].filter(problem => problem !== null)
  }

  close(): void {
    this.#abortController.abort()
    this.#pollTimer?.cancel()
    this.#releasePods()
    this.#ownerWatch?.release()
    this.#ownerWatch = null
  }

  #watchPods(namespace: string, labelSelector: string, fieldSelector: string): void {
    const key = [namespace, labelSelector, fieldSelector].join('|')
    if (this.#podWatch?.key === key) return
    this.#releasePods()
    const target = { resource: podResource, namespace, labelSelector, fieldSelector }
    const watch = this.#options.watches.share(this.#options.api, target, podStoreFactory)
    const unsubscribers = [
      watch.store.subscribe(this.#options.onChange),
      watch.phase.subscribe(phase => {
        if (phase.phase === 'denied') this.#startPolling()
        this.#options.onChange()
      }),
    ]
    this.#podWatch = { watch, key, stop: () => unsubscribers.forEach(stop => void stop()) }
  }

  #releasePods(): void {
    this.#podWatch?.stop()
    this.#podWatch?.watch.release()
    this.#podWatch = null
  }

  #watchOwner({ resource, namespace, name }: ObjectRef): void {
    const target = { resource, namespace, labelSelector: '', fieldSelector: `metadata.name=${name}` }
    const watch = this.#options.watches.objects(this.#options.api, target, 'objects')
    const handleChange = (): void => {
      this.#syncOwner(watch, name)
      this.#options.onChange()
    }
    this.#ownerWatch = watch
    watch.subscribe(handleChange)
    handleChange()
  }

  #syncOwner(watch: ObjectWatch, name: string): void {
    const [owner] = watch.objects.values()
    const error = errorOf(watch.phase.get())
    const { context } = this.#options.api
    if (owner === undefined) {
      const message = `${name} was not found, so its Pods are unknown.`
      this.#ownerError = error ?? (watch.isSynced ? { kind: 'gone', context, message } : null)
      return
    }
    const selector = podSelectorQuery(owner)
    const message = `${owner.kind} ${name} has no label selector. Open the logs of one of its Pods instead.`
    this.#ownerError = selector === null ? { kind: 'invalid', message, context } : error
    if (selector !== null) this.#watchPods(owner.metadata.namespace ?? '', selector, '')
  }

  /** Falls back to GET requests for a single Pod when watching is forbidden. */
  #startPolling(): void {
    const target = this.#target
    if (target.type !== 'object' || !isPod(target.ref) || this.#pollTimer !== null) return
    const poll = async (): Promise<void> => {
      try {
        this.#polledPod = toPodRecord(await this.#options.api.get(target.ref, this.#abortController.signal))
      } catch (error) {
        if (!isAppError(error)) throw error
        if (error.body.kind === 'gone') this.#polledPod = null
      }
      if (this.#abortController.signal.aborted) return
      this.#options.onChange()
      this.#pollTimer = this.#options.clock.after(pollIntervalMs, () => void poll())
    }
    this.#pollTimer = this.#options.clock.after(0, () => void poll())
  }
}

function isPod({ resource }: ObjectRef): boolean {
  return resource.group === '' && resource.resource === 'pods'
}

function errorOf(phase: SourcePhase | undefined): AppErrorBody | null {
  if (phase?.phase === 'stale') return phase.reason
  return phase !== undefined && 'error' in phase ? phase.error : null
}
