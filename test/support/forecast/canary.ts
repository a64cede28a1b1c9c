/**
 * Measures time in the control plane's own progress. A round passes a Pod through the controllers, the scheduler
 * and a node, so a busy machine makes rounds longer instead of making a slow rollout look stuck.
 */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { type KubeObject, listAt } from '#shared/kube/index.ts'
import { type Api, pathOf, retry } from '../platform/api.ts'
import { frontend } from '../platform/objects.ts'
import type { WatchCache } from './watchCache.ts'

export const canaryObjects: readonly KubeObject[] = Object.values(frontend)
export const canaryNamespace: string = frontend.service.metadata.namespace ?? ''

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

  async #scale(): Promise<void> {
    this.#replicas = 1 - this.#replicas
    await this.#api.send('PATCH', pathOf(frontend.deployment), [
      { op: 'add', path: '/spec/replicas', value: this.#replicas },
    ])
    await retry(
      () => {
        const endpoints = this.#cache
          .list('EndpointSlice', canaryNamespace)
          .flatMap(slice => listAt(slice, 'endpoints'))
        assert.equal(endpoints.length, this.#replicas, 'The canary Deployment did not scale.')
      },
      90_000,
      50,
    )
  }
}
