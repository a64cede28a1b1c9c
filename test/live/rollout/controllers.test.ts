/** The rollout scenario with the real Kyverno and Gatekeeper controllers. Runs only in the soak. */
import { afterAll, beforeAll, describe, test } from 'vitest'
import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import { type Controller, startGatekeeper, startKyverno } from '../../oracles/controllers.ts'
import { isSoak } from '../../support/soak.ts'
import { gatekeeperCases, kyvernoCases } from './objects.ts'
import { RolloutScenario, runRollout } from './scenario.ts'

const timeout = 1_800_000

describe.runIf(isSoak).each([
  ['Kyverno', startKyverno, kyvernoCases],
  ['Gatekeeper', startGatekeeper, gatekeeperCases],
] as const)('%s', (_, start, cases) => {
  let cluster: Cluster
  let controller: Controller
  let scenario: RolloutScenario

  beforeAll(async () => {
    cluster = await startCluster({ nodes: 1 })
    controller = await start(cluster)
    // Kyverno reports a policy as not ready unless its reports controller can read the matched kinds.
    const account = '--serviceaccount=kyverno:kyverno-reports-controller'
    await cluster.kubectl(['create', 'clusterrolebinding', 'reports', '--clusterrole=cluster-admin', account])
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
    } finally {
      await scenario.remove(item)
    }
  })
})
