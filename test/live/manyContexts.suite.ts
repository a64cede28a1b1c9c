/** With 20 contexts open, the failing ones must not affect the healthy ones. */

import { readFile } from 'node:fs/promises'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { parse } from 'yaml'
import type { Cluster } from '../cluster/harness/index.ts'
import { type ClusterSet, type FailureMode, startClusterSet } from '../e2e/clusterSet.ts'
import { reportBudget } from '../support/budget.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { phasesOf, type RunningApp, startGatehouse, tableViewParams } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

const healthyNames = ['healthy-1', 'healthy-2', 'healthy-3'] as const
const failingContexts = Array.from({ length: 17 }, (_, index) => {
  // `silent` never responds, and `refusing` refuses connections.
  const failures: readonly FailureMode[] = ['silent', 'refusing', 'unauthorized', 'hungPlugin']
  return { name: `failing-${index}`, failure: failures[index % failures.length]! }
})
const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
const rounds = isSoak ? 7 : 1

let cluster: Cluster
let clusterSet: ClusterSet

beforeAll(async () => {
  cluster = sharedCluster()
  await cluster.load({ kind: 'configmaps', count: 300, namespace: 'many' })
  clusterSet = await startClusterSet([...(await buildHealthyContexts()), ...failingContexts])
})
afterAll(async () => {
  await clusterSet?.stop()
})

/** Builds three contexts for the real server, with the credentials from its kubeconfig. */
async function buildHealthyContexts() {
  const config = parse(await readFile(cluster.kubeconfig, 'utf8')) as {
    readonly clusters: readonly { readonly cluster: object }[]
    readonly users: readonly { readonly user: object }[]
  }
  return healthyNames.map(name => ({
    name,
    cluster: config.clusters[0]!.cluster,
    user: config.users[0]!.user,
  }))
}

/** Measures the milliseconds from opening a context to receiving its rows. */
async function measureFirstRowsMs(app: RunningApp, name: string): Promise<number> {
  const startedAt = performance.now()
  const id = contextIdOf(app, name)
  await app.client.call('contexts.open', { context: id })
  const view = app.client.open('tables.view', tableViewParams(id, configMaps))
  await view.until(frame => frame.total > 0 && phasesOf(frame).includes('live'))
  const elapsedMs = performance.now() - startedAt
  view.close()
  await app.client.call('contexts.close', { context: id })
  return elapsedMs
}

const median = (times: readonly number[]): number =>
  times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)]!

const contextIdOf = (app: RunningApp, name: string): string =>
  app.contexts.find(context => context.name === name)!.id

it('17 failing contexts do not delay three healthy ones', async () => {
  // Alternate between two app instances, so that machine load affects both equally.
  const baseline = await startGatehouse({ kubeconfig: clusterSet.kubeconfig })
  const withFailures = await startGatehouse({ kubeconfig: clusterSet.kubeconfig })
  try {
    const ids = failingContexts.map(({ name }) => contextIdOf(withFailures, name))
    for (const context of ids) await withFailures.client.call('contexts.open', { context })
    for (const app of [baseline, withFailures]) await measureFirstRowsMs(app, 'healthy-1')
    const baselineTimes: number[] = []
    const timesWithFailures: number[] = []
    for (let round = 0; round < rounds; round++)
      for (const name of healthyNames) {
        baselineTimes.push(await measureFirstRowsMs(baseline, name))
        timesWithFailures.push(await measureFirstRowsMs(withFailures, name))
      }
    const ratio = median(timesWithFailures) / median(baselineTimes)
    reportFigure('many.alone', Math.round(median(baselineTimes)), 'ms', 'report')
    reportFigure('many.with-17-failing', Math.round(median(timesWithFailures)), 'ms', 'report')
    reportBudget('many.healthy-delay', ratio, 'times', 2)
    const sessions = withFailures.client.open('contexts.sessions', {})
    const states = await sessions.until(all =>
      ids.every(id => all.some(({ context, phase }) => context === id && phase !== 'ready')),
    )
    sessions.close()
    expect(states.filter(({ phase }) => phase === 'ready')).toEqual([])
  } finally {
    await baseline.stop()
    await withFailures.stop()
  }
})

it('a merged list of 20 contexts shows the healthy rows promptly and the status of the others', async () => {
  const app = await startGatehouse({ kubeconfig: clusterSet.kubeconfig })
  try {
    const ids = [...failingContexts.map(({ name }) => name), ...healthyNames].map(name =>
      contextIdOf(app, name),
    )
    for (const context of ids) await app.client.call('contexts.open', { context })
    const startedAt = performance.now()
    const view = app.client.open('tables.view', {
      ...tableViewParams(ids[0]!, configMaps),
      sources: ids.map(context => ({ context, resource: configMaps, namespaces: [] })),
    })
    const frame = await view.until(
      ({ sources }) => sources.filter(({ status }) => status.phase === 'live').length === healthyNames.length,
    )
    reportBudget('many.merged-20', performance.now() - startedAt, 'ms', 5000)
    expect(frame.sources).toHaveLength(20)
    // Each row key starts with a prefix that identifies its source.
    expect(new Set(frame.keys.map(key => key.slice(0, key.indexOf('|')))).size).toBe(healthyNames.length)
    const text = await app.client.call('tables.copy', {
      sources: ids.map(context => ({ context, resource: configMaps, namespaces: [] })),
      labelSelector: '',
      fieldSelector: '',
      filter: '',
      sort: { column: 'Name', descending: false },
      format: 'names',
      keys: [],
    })
    expect(text.split('\n')).toHaveLength(frame.total)
    view.close()
  } finally {
    await app.stop()
  }
})
