/** The rollout scenario with the real Kyverno and Gatekeeper controllers. Runs only in the soak. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Cluster } from '../../cluster/harness/index.ts'
import { type Controller, startGatekeeper, startKyverno } from '../../oracles/controllers.ts'
import { isSoak } from '../../support/soak.ts'
import { gatekeeperCases, kyvernoCases, namespacedCases } from './objects.ts'
import { exempt, inA, RolloutScenario, runRollout, startWithController } from './scenario.ts'

const timeout = 1_800_000

describe.runIf(isSoak).each([
  ['Kyverno', startKyverno, kyvernoCases],
  ['Gatekeeper', startGatekeeper, gatekeeperCases],
] as const)('%s', (engine, start, cases) => {
  let cluster: Cluster
  let controller: Controller
  let scenario: RolloutScenario

  beforeAll(async () => {
    const started = await startWithController(start)
    cluster = started.cluster
    controller = started.controller
    scenario = await RolloutScenario.start(cluster)
  }, timeout)

  afterAll(async () => {
    await scenario?.stop()
    await controller?.stop()
    await cluster?.stop()
  })

  test.each(cases)('enforces a $title and exempts workloads as previewed', { timeout }, async item => {
    try {
      await runRollout(scenario, item)
      const { stdout } = await cluster.kubectl(['get', 'validatingadmissionpolicybindings', '-o', 'name'])
      expect(stdout.includes('no-legacy')).toBe(item.title.includes('generates'))
    } finally {
      await scenario.remove(item)
    }
  })

  test.each(engine === 'Kyverno' ? namespacedCases : [])(
    'enforces a namespaced $title',
    { timeout },
    async item => {
      const { policy, rule } = item
      try {
        await scenario.install(item)
        await expect.poll(() => scenario.readiness(policy), { timeout: 60_000 }).toEqual(['ro-a 4'])
        await scenario.apply(policy, { type: 'denyIn', namespaces: ['ro-a'] }, inA)
        await scenario.apply(
          policy,
          exempt('Deployment', 'ro-a/web', 'workload', rule),
          inA.filter(name => name !== 'ro-a/web'),
        )
        await scenario.apply(policy, { type: 'setAction', action: 'Warn' }, [])
      } finally {
        await scenario.remove(item)
      }
    },
  )
})
