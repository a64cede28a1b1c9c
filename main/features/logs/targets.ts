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

export interface TargetPodsOptions {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects' | 'share'>
  readonly clock: Clock
  /** Called when the Pods or problems may have changed. */
  readonly onChange: () => void
}

/** Watches the Pods whose logs are shown. If an owner selects them, also watches its selector. */
export class TargetPods {
  readonly #target: LogTarget
  readonly #options: TargetPodsOptions
  #ownerWatch: ObjectWatch | null = null
  #podWatch: {
    readonly share: SharedWatch<SummaryStore<PodRecord>>
    readonly stop: () => void
    readonly key: string
  } | null = null
  #problem: AppErrorBody | null = null
  /** Set when a single Pod is polled because watching is forbidden. */
  #polledPod: PodRecord | null = null
  #timer: Timer | null = null
  readonly #abortController = new AbortController()

  constructor(target: LogTarget, options: TargetPodsOptions) {
    this.#target = target
    this.#options = options
    if (target.type === 'selector') this.#watchPods(target.namespace, target.labelSelector, '')
    else if (isPod(target.ref)) this.#watchPods(target.ref.namespace, '', `metadata.name=${target.ref.name}`)
    else this.#watchOwner(target.ref)
  }

  /** True once the initial Pod list has loaded. */
  get isSynced(): boolean {
    return this.#podWatch?.share.isSynced === true || this.#polledPod !== null
  }

  get pods(): readonly PodRecord[] {
    if (this.#polledPod !== null) return [this.#polledPod]
    return [...(this.#podWatch?.share.store.summaries.values() ?? [])]
  }

  get problems(): readonly AppErrorBody[] {
    const watchError = this.#polledPod === null ? errorOf(this.#podWatch?.share.phase.get()) : null
    return [this.#problem, watchError].filter(problem => problem !== null)
  }

  close(): void {
    this.#abortController.abort()
    this.#timer?.cancel()
    this.#releasePods()
    this.#ownerWatch?.release()
    this.#ownerWatch = null
  }

  #watchPods(namespace: string, labelSelector: string, fieldSelector: string): void {
    const key = [namespace, labelSelector, fieldSelector].join('|')
    if (this.#podWatch?.key === key) return
    this.#releasePods()
    const target = { resource: podResource, namespace, labelSelector, fieldSelector }
    const share = this.#options.watches.share(this.#options.api, target, podStoreFactory)
    const stops = [
      share.store.subscribe(this.#options.onChange),
      share.phase.subscribe(phase => {
        if (phase.phase === 'denied') this.#poll()
        this.#options.onChange()
      }),
    ]
    this.#podWatch = { share, key, stop: () => stops.forEach(stop => void stop()) }
  }

  #releasePods(): void {
    this.#podWatch?.stop()
    this.#podWatch?.share.release()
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
      this.#problem = error ?? (watch.isSynced ? { kind: 'gone', context, message } : null)
      return
    }
    const selector = podSelectorQuery(owner)
    const message = `${owner.kind} ${name} has no label selector. Open the logs of one of its Pods instead.`
    this.#problem = selector === null ? { kind: 'invalid', message, context } : error
    if (selector !== null) this.#watchPods(owner.metadata.namespace ?? '', selector, '')
  }

  /** Falls back to GET requests for a single Pod when watching is forbidden. */
  #poll(): void {
    const target = this.#target
    if (target.type !== 'object' || !isPod(target.ref) || this.#timer !== null) return
    const read = async (): Promise<void> => {
      try {
        this.#polledPod = toPodRecord(await this.#options.api.get(target.ref, this.#abortController.signal))
      } catch (error) {
        if (!isAppError(error)) throw error
        if (error.body.kind === 'gone') this.#polledPod = null
      }
      if (this.#abortController.signal.aborted) return
      this.#options.onChange()
      this.#timer = this.#options.clock.after(pollIntervalMs, () => void read())
    }
    this.#timer = this.#options.clock.after(0, () => void read())
  }
}

function isPod({ resource }: ObjectRef): boolean {
  return resource.group === '' && resource.resource === 'pods'
}

function errorOf(phase: SourcePhase | undefined): AppErrorBody | null {
  if (phase?.phase === 'stale') return phase.reason
  return phase !== undefined && 'error' in phase ? phase.error : null
}
