/**
 * Measures time in the control plane's own progress. A round passes a Pod through the controllers, the scheduler
 * and a node, so a busy machine makes rounds longer instead of making a slow rollout look stuck.
 */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { at, type KubeObject, listAt } from '#shared/kube/index.ts'
import { type Api, pathOf, retry } from '../platform/api.ts'
import { deployment, frontend, object } from '../platform/objects.ts'
import type { WatchCache } from './watchCache.ts'

export const canaryNamespace: string = frontend.service.metadata.namespace ?? ''

const quota = object('v1', 'ResourceQuota', `${canaryNamespace}/pods`, { spec: { hard: { pods: '10' } } })
/** Each controller has its own queue. These objects pass through theirs without replacing a Pod. */
const queueMarkers: readonly KubeObject[] = ['DaemonSet', 'StatefulSet'].map(kind => ({
  ...deployment(`${canaryNamespace}/${kind.toLowerCase()}`),
  kind,
}))

export const canaryObjects: readonly KubeObject[] = [...Object.values(frontend), ...queueMarkers, quota]

/** Policy reloads and the first retries of the scheduler and the nodes take one second, which is two rounds. */
const minRoundMs = 500

export class Canary {
  readonly #api: Api
  readonly #cache: WatchCache
  #replicas = 1
  #round: Promise<unknown> | undefined

  constructor(api: Api, cache: WatchCache) {
    this.#api = api
    this.#cache = cache
  }

  /** Joins the current round, or starts one. */
  async finishRound(): Promise<void> {
    this.#round ??= Promise.all([this.#scale(), sleep(minRoundMs)]).finally(() => {
      this.#round = undefined
    })
    await this.#round
  }

  async waitUntilIdle(): Promise<void> {
    await Promise.allSettled([this.#round])
  }

  async #scale(): Promise<void> {
    this.#replicas = 1 - this.#replicas
    await this.#api.send('PATCH', pathOf(frontend.deployment), [
      { op: 'add', path: '/spec/replicas', value: this.#replicas },
    ])
    const patch = [{ op: 'add', path: '/spec/revisionHistoryLimit', value: 1 + this.#replicas }]
    const markers = await Promise.all(queueMarkers.map(item => this.#api.send('PATCH', pathOf(item), patch)))
    await retry(
      () => {
        const endpoints = this.#cache
          .list('EndpointSlice', canaryNamespace)
          .flatMap(slice => listAt(slice, 'endpoints'))
        assert.equal(endpoints.length, this.#replicas, 'The canary Deployment did not scale.')
        assert(
          Number(at(this.#cache.get(quota), 'status', 'used', 'pods')) === markers.length + this.#replicas,
          'The canary quota is out of date.',
        )
        for (const marker of markers)
          assert(
            at(this.#cache.get(marker), 'status', 'observedGeneration') === marker.metadata.generation,
            `The canary ${marker.kind} is out of date.`,
          )
      },
      90_000,
      50,
    )
  }
}
