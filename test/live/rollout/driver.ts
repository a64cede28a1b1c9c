/** Makes changes through Gatehouse, and checks their effects with dry runs that bypass it. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { expect, vi } from 'vitest'
import { waitUntilReady } from '#main/cli/ready.ts'
import type { NamespaceReadiness, Plan, RolloutRequest } from '#shared/ipc/index.ts'
import { guessResourceName, type KubeObject, parseApiVersion, textAt } from '#shared/kube/index.ts'
import type { RolloutPolicy } from '#shared/policy/rollout/types.ts'
import { ApiServer } from '../../admission/server.ts'
import { binding, manifest, nativePolicy, requestRule } from './manifests.ts'
import type { RolloutScenario } from './scenario.ts'

const { signal } = new AbortController()
const timeout = 60_000
/** Kyverno and Gatekeeper do not report when a change has reached their webhooks and generated policies. */
const controllerDelayMs = 8000

function collectionOf({ apiVersion, kind, metadata: { namespace } }: KubeObject): string {
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}/${namespace ? `namespaces/${namespace}/` : ''}${guessResourceName(kind)}`
}

export class RolloutDriver {
  readonly scenario: RolloutScenario
  readonly server: ApiServer
  readonly #hasController: boolean
  #markerCount = 0

  constructor(scenario: RolloutScenario, hasController = false) {
    this.scenario = scenario
    this.server = new ApiServer(scenario.cluster)
    this.#hasController = hasController
  }

  /** Also creates the ServiceAccount that the Pods of a new namespace need. */
  async install(objects: readonly KubeObject[]): Promise<void> {
    const withAccount = (object: KubeObject): readonly KubeObject[] =>
      object.kind === 'Namespace'
        ? [object, manifest('v1', 'ServiceAccount', `${object.metadata.name}/default`)]
        : [object]
    await this.scenario.install({ objects: objects.flatMap(withAccount) })
  }

  /** Waits until earlier changes are in effect. The API server loads policies and bindings in the order of their writes. */
  async settle(): Promise<void> {
    if (this.#hasController) await setTimeout(controllerDelayMs)
    const name = `marker-${++this.#markerCount}`
    const resourceRules = [{ ...requestRule('configmaps'), resourceNames: [name] }]
    const objects = [
      nativePolicy(name, { resourceRules }, [{ expression: 'false' }]),
      binding(name, name, 'Deny'),
    ]
    for (const body of objects) await this.server.call('POST', collectionOf(body), { body })
    await vi.waitUntil(() => this.isDenied(manifest('v1', 'ConfigMap', `default/${name}`)), { timeout })
    for (const object of objects) await this.server.call('DELETE', `${collectionOf(object)}/${name}`)
  }

  async waitForPod(namespace: string, name: string): Promise<void> {
    const read = (): Promise<unknown> => this.server.read(`/api/v1/namespaces/${namespace}/pods/${name}`)
    await vi.waitUntil(async () => textAt(await read(), 'spec', 'nodeName'), { timeout })
  }

  /** @throws if the dry run fails for a reason other than a policy */
  async isDenied(object: KubeObject, method: 'POST' | 'PATCH' | 'DELETE' = 'POST'): Promise<boolean> {
    const path = method === 'POST' ? collectionOf(object) : `${collectionOf(object)}/${object.metadata.name}`
    const { code, body } = await this.server.call(method, path, {
      ...(method !== 'DELETE' && { body: object }),
      type: method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
      query: { dryRun: 'All' },
    })
    // Admission runs before the server notices that the object exists.
    if (code < 300 || code === 409) return false
    expect(textAt(body, 'message')).toMatch(/denied (the )?request|violates PodSecurity/)
    return true
  }

  async readiness(policy: RolloutPolicy): Promise<ReadonlyMap<string, NamespaceReadiness>> {
    const { engine, context } = this.scenario.harness
    const { namespaces } = await engine.handlers['rollout.readiness']({ context, policy }, signal)
    return new Map(namespaces.map(row => [row.name, row]))
  }

  /** Returns the warnings of the review. */
  async change(policy: RolloutPolicy, change: RolloutRequest['change']): Promise<string> {
    const { engine, context } = this.scenario.harness
    return this.#send(await engine.handlers['rollout.plan']({ context, policy, change }, signal))
  }

  /** Copies the first object from a snapshot of all of them. Returns the warnings of the review. */
  async copy(items: readonly KubeObject[]): Promise<string> {
    const { engine, context: target, home, getDraft, plan } = this.scenario.harness
    const name = textAt(items[0], 'metadata', 'name')
    const resource = {
      ...parseApiVersion(textAt(items[0], 'apiVersion')),
      resource: guessResourceName(textAt(items[0], 'kind')),
    }
    const file = join(home, `${name}.json`)
    await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
    const source = await engine.contexts.open(await engine.snapshots.add([file], { persist: false }))
    await waitUntilReady(source)
    const request = { context: source.context, object: { resource, namespace: '', name }, target }
    const { id } = await engine.handlers['promotion.openDraft'](request, signal)
    return this.#send(await plan(getDraft(id).text, { draft: id, method: { type: 'overwrite' } }))
  }

  async #send(plan: Plan): Promise<string> {
    const { send, waitForRun } = this.scenario.harness
    expect(
      plan.steps.flatMap(({ problem }) => problem?.message ?? []),
      plan.title,
    ).toEqual([])
    const run = await waitForRun(await send(plan))
    expect(run.phase, JSON.stringify(run.steps)).toBe('done')
    return plan.consequences.map(({ text }) => text).join('\n')
  }
}
