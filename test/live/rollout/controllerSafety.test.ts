/** The checks of safety.test.ts with the real Kyverno and Gatekeeper controllers. Runs only in the soak. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Cluster } from '../../cluster/harness/index.ts'
import { type Controller, startGatekeeper, startKyverno } from '../../oracles/controllers.ts'
import { isSoak } from '../../support/soak.ts'
import { readUpstreamCases } from '../../support/upstreamCases.ts'
import { startWriteHarness } from '../writesEngine.ts'
import { RolloutDriver } from './driver.ts'
import { generateGatekeeper, generateKyvernoCel, generateKyvernoClassic } from './generators.ts'
import { checkInvariants } from './invariants.ts'
import { manifest, namespaceWith, pod, podSpec, toPolicy } from './manifests.ts'
import { exempt, RolloutScenario, startWithController } from './scenario.ts'

const timeout = 1_800_000
const everywhere = { type: 'setAction', action: 'Deny' } as const
let driver: RolloutDriver

function runController(start: (cluster: Cluster) => Promise<Controller>): void {
  let controller: Controller
  beforeAll(async () => {
    const started = await startWithController(start)
    controller = started.controller
    driver = new RolloutDriver(
      new RolloutScenario(started.cluster, await startWriteHarness(started.cluster.kubeconfig)),
      true,
    )
  }, timeout)
  afterAll(async () => {
    driver?.server.close()
    await driver?.scenario.stop()
    await controller?.stop()
    await driver?.scenario.cluster.stop()
  })
}

describe.runIf(isSoak)('Kyverno', { timeout }, () => {
  runController(startKyverno)

  test('keeps the invariants for generated policies', async () => {
    await checkInvariants(driver, { classic: generateKyvernoClassic, cel: generateKyvernoCel }, 8)
  })

  test('keeps image rules, other controls and other policies enforced', async () => {
    await driver.install([...readUpstreamCases('pod-security', 'kyverno-writes'), namespaceWith('shelf')])
    await driver.settle()
    await driver.change(toPolicy('supply-chain', 'ClusterPolicy'), everywhere)
    await driver.change(toPolicy('staged', 'ClusterPolicy'), { type: 'denyIn', namespaces: ['shop'] })
    await driver.change(
      toPolicy('hardened', 'ClusterPolicy'),
      exempt('Pod', 'shop/cart', 'workload', 'restricted'),
    )
    expect(await driver.copy(readUpstreamCases('try-source'))).toContain('Only its entries for service-names')
    await driver.settle()
    const run = (path: string, image: string): Promise<boolean> =>
      driver.isDenied(pod(path, { containers: [{ name: 'app', image }] }))
    expect({
      cart: await run('shop/cart', 'example.com/cart:1'),
      cartWithCapability: await driver.isDenied(pod('shop/cart', podSpec('setuid'))),
      neighbor: await run('shop/other', 'example.com/cart:1'),
      unsignedInShop: await run('shop/cart', 'example.com/signed/app:1'),
      unsignedInShelf: await run('shelf/app', 'example.com/signed/app:1'),
      stagedInShop: await driver.isDenied(manifest('v1', 'ConfigMap', 'shop/tmp-1')),
      stagedInShelf: await driver.isDenied(manifest('v1', 'ConfigMap', 'shelf/tmp-1')),
    }).toEqual({
      cart: false,
      cartWithCapability: true,
      neighbor: true,
      unsignedInShop: true,
      unsignedInShelf: true,
      stagedInShop: true,
      stagedInShelf: false,
    })
  })

  test('keeps denying updates to an existing violation, and does not claim that an override covers a Namespace', async () => {
    const labels = { old: 'true' }
    const validate = { pattern: { metadata: { labels: { 'X(old)': 'null' } } } }
    const spec = {
      validationFailureActionOverrides: [{ action: 'Enforce', namespaces: ['aged'] }],
      rules: [
        {
          name: 'new',
          match: { any: [{ resources: { kinds: ['ConfigMap', 'Namespace'], names: ['aged'] } }] },
          validate,
        },
      ],
    }
    await driver.install([
      namespaceWith('aged'),
      manifest('v1', 'ConfigMap', 'aged/aged', {}, { labels }),
      manifest('kyverno.io/v1', 'ClusterPolicy', 'aged', { spec }),
    ])
    await driver.settle()
    const policy = toPolicy('aged', 'ClusterPolicy')
    const updates = [
      manifest('v1', 'ConfigMap', 'aged/aged', { data: { key: 'value' } }),
      namespaceWith('aged', labels),
    ]
    const probe = (): Promise<readonly boolean[]> =>
      Promise.all(updates.map(item => driver.isDenied(item, 'PATCH')))
    expect(await probe()).toEqual([true, false])
    expect((await driver.readiness(policy)).get('aged')?.state).toBe('partlyEnforced')
    expect(await driver.change(policy, everywhere)).toContain('allowExistingViolations')
    await driver.settle()
    expect(await probe()).toEqual([true, true])
  })
})

describe.runIf(isSoak)('Gatekeeper', { timeout }, () => {
  runController(startGatekeeper)

  test('keeps the invariants for generated constraints', async () => {
    await checkInvariants(driver, { constraint: generateGatekeeper }, 8)
  })

  test('rebuilds the copy of an exception, and enforces on a Namespace', async () => {
    await driver.install([
      ...readUpstreamCases('two-validations').slice(0, 2),
      ...readUpstreamCases('gatekeeper-writes'),
    ])
    await driver.settle()
    const policy = { ...toPolicy('needslabel', 'ConstraintTemplate'), constraint: 'pod-owner' }
    await driver.change(policy, exempt('Deployment', 'media/thumbs'))
    await driver.scenario.cluster.kubectl([
      'patch',
      'needslabel',
      'pod-owner',
      '--type=merge',
      '-p',
      '{"spec":{"parameters":{"key":"owner"}}}',
    ])
    await driver.settle()
    expect(await driver.change(policy, everywhere)).toContain('pod-owner-in-media differs')
    await driver.change(
      { ...policy, constraint: 'namespace-owner' },
      { type: 'denyIn', namespaces: ['media'] },
    )
    await driver.settle()
    const pods = [{ team: 'a' }, { owner: 'a' }, { app: 'thumbs' }].map(labels =>
      driver.isDenied(pod('media/probe', podSpec(), { labels })),
    )
    expect(await Promise.all(pods)).toEqual([true, false, false])
    const namespaces = ['media', 'default'].map(name =>
      driver.isDenied(namespaceWith(name, { new: 'label' }), 'PATCH'),
    )
    expect(await Promise.all(namespaces)).toEqual([true, false])
  })
})
