import { afterAll, beforeAll, expect, test } from 'vitest'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import { sharedCluster } from '../sharedCluster.ts'
import { startWriteHarness } from '../writesEngine.ts'
import { nativeCase } from './objects.ts'
import { exempt, inA, RolloutScenario, runRollout } from './scenario.ts'

const { signal } = new AbortController()
let scenario: RolloutScenario

beforeAll(async () => {
  scenario = await RolloutScenario.start(sharedCluster())
})
afterAll(() => scenario?.stop())

test('enforces a native policy and exempts workloads as previewed', async () => {
  try {
    await runRollout(scenario, nativeCase)
  } finally {
    await scenario.remove(nativeCase)
  }
})

test('enforces a Pod Security level and exempts a namespace as previewed', async () => {
  const policy = { kind: podSecurityKind, namespace: '', name: 'baseline:latest' }
  await scenario.cluster.kubectl([
    'label',
    'namespace',
    'ro-a',
    'ro-b',
    'ro-clean',
    'pod-security.kubernetes.io/warn=baseline',
  ])
  await expect.poll(() => scenario.readiness(policy)).toEqual(['ro-a 4', 'ro-b 1', 'ro-clean 0'])
  await scenario.apply(policy, { type: 'denyIn', namespaces: ['ro-b', 'ro-outside'] }, ['ro-b/web'])
  await scenario.apply(policy, { type: 'setAction', action: 'Deny' }, [...inA, 'ro-b/web'])
  await expect(scenario.apply(policy, exempt('Deployment', 'ro-b/web'), [])).rejects.toThrow(
    'cannot exempt one workload',
  )
  await scenario.apply(policy, exempt('Deployment', 'ro-b/web', 'namespace'), inA)
  await scenario.apply(policy, { type: 'setAction', action: 'Warn' }, [])
})

test('reports no namespace as ready if a matched kind is forbidden', async () => {
  const { cluster } = scenario
  await scenario.install(nativeCase)
  const resources = `namespaces,deployments.apps,${nativeCase.resources}`
  await cluster.kubectl([
    'create',
    'clusterrole',
    'rollout',
    '--verb=get,list,watch',
    `--resource=${resources}`,
  ])
  await cluster.kubectl(['create', 'clusterrolebinding', 'rollout', '--clusterrole=rollout', '--user=viewer'])
  const viewer = await startWriteHarness(cluster.userKubeconfig('viewer'))
  try {
    const target = { context: viewer.context, policy: nativeCase.policy }
    const { namespaces, gaps } = await viewer.engine.handlers['rollout.readiness'](target, signal)
    expect(namespaces).toContainEqual({ name: 'ro-clean', state: 'warned', violations: 0, isPartial: true })
    expect(gaps.join()).toContain('pods')
  } finally {
    await viewer.stop()
    await cluster.kubectl(['delete', 'clusterrole,clusterrolebinding', 'rollout'])
    await scenario.remove(nativeCase)
  }
})
