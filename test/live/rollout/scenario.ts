/** Applies Enforce and Add exception, and compares each review's impact with dry runs on the API server. */
import { setTimeout } from 'node:timers/promises'
import { expect, vi } from 'vitest'
import { waitForSettled } from '#main/cluster/live/index.ts'
import { withoutValue } from '#shared/diff/index.ts'
import type { RolloutRequest } from '#shared/ipc/index.ts'
import { fieldsOf, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import type { RolloutPolicy } from '#shared/policy/rollout/types.ts'
import { ApiServer } from '../../admission/server.ts'
import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import type { Controller } from '../../oracles/controllers.ts'
import { isSoak } from '../../support/soak.ts'
import { eventually } from '../operationsEngine.ts'
import { startWriteHarness, type WriteHarness } from '../writesEngine.ts'
import { cronJobs, namespaces, type RolloutCase, scopeLabel, workloads } from './objects.ts'

const { signal } = new AbortController()
const timeout = 60_000
const collections = [
  'api/v1/pods',
  'apis/apps/v1/deployments',
  'apis/apps/v1/replicasets',
  'apis/batch/v1/jobs',
  'apis/batch/v1/cronjobs',
  'apis/scheduling.k8s.io/v1/priorityclasses',
]
const toText = (objects: readonly object[]): string => objects.map(item => JSON.stringify(item)).join('\n')

export const inA = ['ro-a/report', 'ro-a/report-2', 'ro-a/web', 'ro-a/web-api']

export function exempt(
  kind: string,
  path: string,
  scope: 'workload' | 'namespace' = 'workload',
  rule?: string,
): RolloutRequest['change'] {
  const [namespace = '', name = ''] = path.split('/')
  const object = { apiVersion: { CronJob: 'batch/v1', Pod: 'v1' }[kind] ?? 'apps/v1', kind, namespace, name }
  return { type: 'exempt', scope, object, rule, reason: 'Ticket "42": {{ a }} \' || true' }
}

export async function startWithController(
  start: (cluster: Cluster) => Promise<Controller>,
): Promise<Readonly<{ cluster: Cluster; controller: Controller }>> {
  const cluster = await startCluster({ nodes: 1 })
  const controller = await start(cluster)
  // Kyverno reports a policy as not ready unless its reports controller can read the matched kinds.
  const account = '--serviceaccount=kyverno:kyverno-reports-controller'
  await cluster.kubectl(['create', 'clusterrolebinding', 'reports', '--clusterrole=cluster-admin', account])
  return { cluster, controller }
}

export class RolloutScenario {
  readonly cluster: Cluster
  readonly harness: WriteHarness
  readonly #server: ApiServer
  #denied: readonly string[] = []

  constructor(cluster: Cluster, harness: WriteHarness) {
    this.cluster = cluster
    this.harness = harness
    this.#server = new ApiServer(cluster)
  }

  static async start(cluster: Cluster): Promise<RolloutScenario> {
    const labels = (name: string): object => (name === 'ro-outside' ? {} : { [scopeLabel]: 'true' })
    const objects = namespaces.map(name => ({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name, labels: labels(name) },
    }))
    await cluster.apply(toText([...objects, ...workloads]))
    for (const name of cronJobs)
      await cluster.kubectl(['create', 'job', `${name}-29000000`, `--from=cronjob/${name}`, '-n', 'ro-a'])
    const scenario = new RolloutScenario(cluster, await startWriteHarness(cluster.kubeconfig))
    await eventually('the Pods exist', async () => (await scenario.#list('api/v1/pods')).length === 8)
    return scenario
  }

  async stop(): Promise<void> {
    this.#server.close()
    await this.harness.stop()
    await this.cluster.kubectl(['delete', 'priorityclass', 'legacy'])
    await this.cluster.kubectl(['delete', 'namespace', ...namespaces, '--wait=false'])
  }

  /** Retries, because a constraint needs the CRD of its template. */
  async install({ objects }: Pick<RolloutCase, 'objects'>): Promise<void> {
    const apply = () =>
      this.cluster.kubectl(['apply', '--server-side', '-f', '-'], { input: toText(objects) })
    await vi.waitFor(async () => expect((await apply()).stderr.replace(/^Warning:.*\n/gm, '')).toBe(''), {
      timeout,
      interval: 1000,
    })
    await this.harness.engine.contexts.get(this.harness.context).refreshDiscovery()
  }

  async listNames({ resources }: RolloutCase): Promise<readonly string[]> {
    const { stdout } = await this.cluster.kubectl(['get', resources, '-A', '-o', 'name'])
    return stdout.split('\n').filter(name => name.includes('no-legacy'))
  }

  async remove(test: RolloutCase): Promise<void> {
    const { stdout } = await this.cluster.kubectl(['get', test.resources, '-A', '-o', 'json'])
    const items = listAt(JSON.parse(stdout), 'items').filter(item =>
      /no-legacy|^(deployment|cronjob|namespace)-ro-/.test(textAt(item, 'metadata', 'name')),
    )
    await this.cluster.kubectl(['delete', '-f', '-'], { input: toText(items.map(fieldsOf)) })
    await this.expectDenied([])
  }

  async readiness(policy: RolloutPolicy): Promise<readonly string[]> {
    const { engine, context } = this.harness
    const result = await engine.handlers['rollout.readiness']({ context, policy }, signal)
    return result.namespaces.map(
      ({ name, violations, isPartial }) => `${name} ${violations}${isPartial ? `+ ${result.gaps}` : ''}`,
    )
  }

  /** Applies a change. The server must then deny exactly `expected`, and the review must have predicted that. */
  async apply(
    policy: RolloutPolicy,
    change: RolloutRequest['change'],
    expected: readonly string[],
  ): Promise<void> {
    const { engine, context, send, waitForRun } = this.harness
    const plan = await engine.handlers['rollout.plan']({ context, policy, change }, signal)
    expect(plan.steps.flatMap(({ problem }) => problem?.message ?? [])).toEqual([])
    const steps = plan.steps.map((_, index) => index)
    const { effects } = await waitForSettled(
      notify => engine.handlers['impact.ofPlan']({ plan: plan.id, steps }, notify),
      ({ state }) => state === 'done',
      signal,
      timeout,
    )
    const listed = (...ids: string[]): string[] => {
      const examples = effects
        .filter(({ id }) => ids.includes(id))
        .flatMap(({ causes }) => causes.flatMap(cause => cause.examples))
      return [...new Set(examples.map(({ ref }) => `${ref.namespace}/${ref.name}`))].sort()
    }
    expect(
      {
        denied: listed('denied', 'podsDenied'),
        allowed: listed('allowed'),
        unknown: listed('unknown'),
      },
      plan.title,
    ).toEqual({
      denied: expected.filter(name => !this.#denied.includes(name)).sort(),
      allowed: this.#denied.filter(name => !expected.includes(name)).sort(),
      unknown: [],
    })
    const run = await waitForRun(await send(plan))
    expect(run.steps.filter(({ phase }) => phase !== 'done')).toEqual([])
    await this.expectDenied(expected)
  }

  async expectDenied(expected: readonly string[]): Promise<void> {
    await expect.poll(() => this.#findDenied(), { timeout, interval: 300 }).toEqual(expected.toSorted())
    if (isSoak) {
      // The controllers update their generated policies later, which must not change the result.
      await setTimeout(3000)
      expect(await this.#findDenied()).toEqual(expected.toSorted())
    }
    this.#denied = expected
  }

  async #list(collection: string): Promise<readonly KubeObject[]> {
    const objects = await this.#server.list(`/${collection}`)
    return objects.filter(
      ({ metadata }) => metadata.labels?.app && (metadata.namespace ?? 'ro-').startsWith('ro-'),
    )
  }

  /** Submits every object again. A workload counts as denied if it or anything that it created is denied. */
  async #findDenied(): Promise<readonly string[]> {
    const denied = new Set<string>()
    for (const collection of collections)
      for (const object of await this.#list(collection)) {
        const { name, namespace = '', labels, ownerReferences } = object.metadata
        const spec = object.kind === 'Job' ? { ...fieldsOf(object.spec), manualSelector: true } : object.spec
        const body = withoutValue({ ...object, spec, metadata: { name, labels, ownerReferences } }, [
          'status',
        ])
        const path = collection.replace(/[a-z]+$/, resource =>
          namespace ? `namespaces/${namespace}/${resource}` : resource,
        )
        // Admission runs before the server notices that the object exists.
        const { code } = await this.#server.call('POST', `/${path}`, { body, query: { dryRun: 'All' } })
        if (code !== 409) denied.add(`${namespace}/${labels?.app}`)
      }
    return [...denied].sort()
  }
}

/** Enforces in more and more namespaces, adds exceptions in between, and goes back to Warn. */
export async function runRollout(scenario: RolloutScenario, test: RolloutCase): Promise<void> {
  const { policy, rule } = test
  const clusterScoped = test.matchesClusterScope ? ['/legacy'] : []
  await scenario.install(test)
  const installed = await scenario.listNames(test)
  await expect
    .poll(() => scenario.readiness(policy), { timeout })
    .toEqual([...clusterScoped.map(() => ' 1'), 'ro-a 4', 'ro-b 1', 'ro-clean 0'])
  await scenario.apply(policy, { type: 'denyIn', namespaces: ['ro-b', 'ro-clean', 'ro-outside'] }, [
    'ro-b/web',
  ])
  await scenario.apply(policy, { type: 'denyIn', namespaces: ['ro-a'] }, [...inA, 'ro-b/web'])
  expect((await scenario.listNames(test)).length).toBeLessThanOrEqual(installed.length + 1)
  const neighbors = ['ro-a/report-2', 'ro-a/web-api']
  await scenario.apply(policy, exempt('Deployment', 'ro-a/web', 'workload', rule), [
    ...neighbors,
    'ro-a/report',
    'ro-b/web',
  ])
  await scenario.apply(policy, { type: 'setAction', action: 'Deny' }, [
    ...clusterScoped,
    ...neighbors,
    'ro-a/report',
    'ro-b/web',
  ])
  await scenario.apply(policy, exempt('CronJob', 'ro-a/report', 'workload', rule), [
    ...clusterScoped,
    ...neighbors,
    'ro-b/web',
  ])
  await scenario.apply(policy, { type: 'setAction', action: 'Warn' }, [])
  expect((await scenario.listNames(test)).filter(name => name.endsWith('-enforced'))).toEqual([])
  // Earlier exceptions must also apply to a new copy.
  await scenario.apply(policy, { type: 'denyIn', namespaces: ['ro-a', 'ro-b'] }, [...neighbors, 'ro-b/web'])
  await scenario.apply(policy, exempt('Deployment', 'ro-a/web-api', 'namespace', rule), ['ro-b/web'])
}
