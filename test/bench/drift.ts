/**
 * Compares 20 contexts, which are spread over two real control planes, and then a tenth of that. A tenth of the
 * policies and CRDs differ between the control planes.
 */
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parse } from 'yaml'
import { connectClient } from '../client/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { create } from '../support/driftFamilies.ts'
import { minimalCrd } from '../support/minimalCrd.ts'
import { pause } from './browser.ts'
import { report } from './figures.ts'
import { readCpuSeconds, readResidentBytes } from './process.ts'
import { startMeasuredApp } from './product.ts'

const [policyCount, crdCount, namespaceCount] = [300, 200, 200]
const admission = 'admissionregistration.k8s.io/v1'
const range = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index)

function createObjects(isVariant: boolean): readonly object[] {
  const differs = (index: number): boolean => isVariant && index % 10 === 0
  const policies = range(policyCount).flatMap(index => {
    const name = `require-resource-limits-and-approved-labels-rule-${index}`
    const rule = {
      apiGroups: ['apps'],
      apiVersions: ['v1'],
      operations: ['CREATE'],
      resources: ['deployments'],
    }
    const validations = range(3).map(rule => ({
      expression: `'label-${rule}' in object.metadata.labels`,
      message: name,
    }))
    const paramRef = { name: `limits-${index % 30}`, namespace: 'default', parameterNotFoundAction: 'Allow' }
    return [
      create(admission, 'ValidatingAdmissionPolicy', name, {
        spec: {
          paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
          matchConstraints: { resourceRules: [rule] },
          validations,
        },
      }),
      create(admission, 'ValidatingAdmissionPolicyBinding', name, {
        spec: {
          policyName: name,
          paramRef,
          validationActions: [differs(index) ? 'Warn' : 'Deny'],
          matchResources: { namespaceSelector: { matchLabels: { team: `team-${index % 20}` } } },
        },
      }),
    ]
  })
  const crds = range(crdCount).map(index => {
    const fields = range(differs(index) ? 97 : 100).map(field => `field${field}`)
    const text = JSON.stringify(minimalCrd(`group${index}.example.com`, fields, ['v1beta1', 'v1']))
    return JSON.parse(text.replaceAll('"string"', `"string","description":"${'A line of text. '.repeat(8)}"`))
  })
  return [
    ...range(namespaceCount).map(index =>
      create('v1', 'Namespace', `tenant-${index}`, {}, { labels: { team: `team-${index % 20}` } }),
    ),
    ...range(30).map(index =>
      create('v1', 'ConfigMap', `limits-${index}`, { data: { max: '5' } }, { namespace: 'default' }),
    ),
    ...policies,
    ...crds,
  ]
}

export async function benchDrift(): Promise<void> {
  await using first = await startCluster()
  await using second = await startCluster()
  for (const cluster of [first, second]) {
    const input = createObjects(cluster === second)
      .map(object => JSON.stringify(object))
      .join('\n')
    const { code, stderr } = await cluster.kubectl(['create', '--validate=false', '-f', '-'], { input })
    if (code !== 0) throw new Error(stderr)
  }
  // The control planes rebuild discovery, start a watch for each CRD and check the types of the policies.
  await pause(40_000)
  for (const count of [2, 20]) await measure([first, second], count)
}

async function writeKubeconfig(clusters: readonly Cluster[], count: number): Promise<string> {
  const configs = await Promise.all(
    clusters.map(async ({ kubeconfig }) => parse(await readFile(kubeconfig, 'utf8'))),
  )
  const named = (list: string) =>
    configs.map((config, index) => ({ ...config[list][0], name: `plane-${index}` }))
  const contexts = range(count).map(index => ({
    name: `cluster-${index}`,
    context: { cluster: `plane-${index % 2}`, user: `plane-${index % 2}` },
  }))
  const file = join(clusters[0]?.dir ?? '', 'drift.kubeconfig')
  await writeFile(
    file,
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Config',
      clusters: named('clusters'),
      users: named('users'),
      contexts,
    }),
  )
  return file
}

async function measure(clusters: readonly Cluster[], count: number): Promise<void> {
  const app = await startMeasuredApp({ kubeconfig: await writeKubeconfig(clusters, count) })
  let sampler: NodeJS.Timeout | undefined
  try {
    const id = `drift.${count}-clusters`
    const client = await connectClient(app.url)
    const list = await client.open('contexts.list', {}).until(({ contexts }) => contexts.length > count)
    const contexts = list.contexts.flatMap(({ id, origin }) => (origin === 'kubeconfig' ? id : []))
    for (const context of contexts) {
      await client.call('contexts.open', { context })
      await client.open('resources.discovery', { context }).until(({ readAt }) => readAt > 0, 60_000)
    }
    await pause(5000 + count * 1500)
    const { rss } = await app.memory()
    const samples: number[] = []
    sampler = setInterval(async () => samples.push((await readResidentBytes(app.pid)) ?? Number.NaN), 50)
    const time = async (phase: string, order: readonly string[], must?: string): Promise<void> => {
      await app.monitorEventLoop()
      const start = performance.now()
      const { items, incomplete } = await client
        .open('drift.matrix', { contexts: [...order], includeSame: false })
        .until(({ isLoading }) => !isLoading, 300_000)
      if (items.length !== (policyCount + crdCount) / 10 || incomplete.length > 0)
        throw new Error(`${items.length} rows. ${incomplete[0]?.message}`)
      report(`${id}.${phase}`, performance.now() - start, 'ms', must)
      report(`${id}.${phase}.longest-task`, (await app.loopStats()).longestTask, 'ms', must && '20')
    }
    await time('load', contexts)
    await pause(2000)
    // Another reference, so that nothing from the first comparison can be reused.
    await time('compare', contexts.toReversed(), '3000')
    report(`${id}.peak-memory`, (Math.max(...samples) - rss) / 1e6, 'MB', '300')
    clearInterval(sampler)
    await pause(5000)
    const cpuBefore = (await readCpuSeconds(app.pid)) ?? Number.NaN
    // The comparison stays open, with about 30 watches in each context. `idle` checks the limit for 5.
    await pause(60_000)
    report(
      `${id}.idle-processor`,
      ((((await readCpuSeconds(app.pid)) ?? Number.NaN) - cpuBefore) / 60) * 100,
      '%',
    )
    client.close()
  } finally {
    clearInterval(sampler)
    await app.stop()
  }
}
