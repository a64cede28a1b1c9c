/** Enforce, Add exception and Try in another cluster do only what their reviews say. The policies stay installed. */
import { setTimeout } from 'node:timers/promises'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { withValue } from '#shared/diff/index.ts'
import { at, fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import { setField } from '#shared/policy/rollout/objects.ts'
import { startCluster } from '../../cluster/harness/index.ts'
import { isSoak } from '../../support/soak.ts'
import { readUpstreamCases } from '../../support/upstreamCases.ts'
import { startWriteHarness } from '../writesEngine.ts'
import { checkCopyInvariants } from './copyInvariants.ts'
import { RolloutDriver } from './driver.ts'
import { generateNative, generatePodSecurity } from './generators.ts'
import { checkInvariants } from './invariants.ts'
import {
  binding,
  manifest,
  namespaceWith,
  nativePolicy,
  pod,
  podSpec,
  requestRule,
  statefulSet,
  toPolicy,
} from './manifests.ts'
import { exempt, RolloutScenario } from './scenario.ts'

const timeout = 900_000
let driver: RolloutDriver

function warnIn(
  namespace: string,
  name: string,
  expression: string,
  ...resourceRules: object[]
): readonly KubeObject[] {
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': namespace } }
  return [
    nativePolicy(name, { namespaceSelector, resourceRules }, [{ expression }]),
    binding(name, name, 'Warn'),
  ]
}

const pods = requestRule('pods')
const jobs = requestRule('jobs', ['CREATE'], 'batch')
const claims = requestRule('persistentvolumeclaims', ['CREATE'])
const scheduled = 'object.spec.nodeName != "control-1"'
const denied = { violations: 1, isPartial: false }
const unknown = { violations: 0, isPartial: true }
const readinessCases = [
  ['node-name', 'ledger', denied, scheduled, pods],
  ['node-name-of-bare-pod', 'shop', denied, scheduled, pods],
  ['namespace-label', 'limited', denied, '!("flawed" in object.metadata.labels)', requestRule('namespaces')],
  ['deletion', 'ledger', unknown, 'request.operation != "DELETE"', requestRule('pods', ['CREATE', 'DELETE'])],
  ['status', 'ledger', unknown, '!has(request.subResource)', requestRule('pods/*')],
  ['immutable-spec', 'ledger', unknown, 'oldObject == null || object.spec == oldObject.spec', pods],
  [
    'default-limits',
    'limited',
    { violations: 0, isPartial: false },
    'has(object.spec.containers[0].resources.limits)',
    pods,
  ],
  ['injected-label', 'injected', unknown, '"testbed-1" in object.metadata.labels', pods],
  ['job-ttl', 'nightly', unknown, 'has(object.spec.ttlSecondsAfterFinished)', jobs],
  ['job-retries', 'nightly', { violations: 0, isPartial: false }, 'object.spec.backoffLimit == 1', jobs],
  ['claim-mode', 'stateful', unknown, 'object.spec.volumeMode == "Block"', claims],
  [
    'claim-label',
    'stateful',
    { violations: 0, isPartial: false },
    'object.metadata.labels.app == "db"',
    claims,
  ],
  ['ephemeral-mode', 'scratch', unknown, 'object.spec.volumeMode == "Block"', claims],
] as const

const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }

function scaledToZero(workload: KubeObject, fields: object = {}): KubeObject {
  return { ...workload, spec: { ...fieldsOf(workload.spec), ...fields, replicas: 0 } }
}

beforeAll(async () => {
  const cluster = await startCluster({ nodes: 1 })
  driver = new RolloutDriver(new RolloutScenario(cluster, await startWriteHarness(cluster.kubeconfig)))
  const injector = {
    name: 'inject.example.com',
    clientConfig: cluster.webhook.clientConfig('/mutate-1'),
    rules: [requestRule('pods', ['CREATE'])],
    namespaceSelector: { matchLabels: { inject: 'true' } },
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  }
  await driver.install([
    manifest('admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration', 'injector', {
      webhooks: [injector],
    }),
    namespaceWith('injected', { inject: 'true' }),
    namespaceWith('limited', { flawed: 'true' }),
    manifest('v1', 'LimitRange', 'limited/defaults', {
      spec: { limits: [{ type: 'Container', default: { cpu: '1m' } }] },
    }),
    namespaceWith('stateful'),
    scaledToZero(statefulSet('stateful', podSpec()), {
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec }],
    }),
    namespaceWith('scratch'),
    scaledToZero(
      statefulSet('scratch', {
        ...podSpec(),
        volumes: [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: claimSpec } } }],
      }),
    ),
    namespaceWith('nightly'),
    manifest('batch/v1', 'CronJob', 'nightly/backup', {
      spec: {
        schedule: '@daily',
        suspend: true,
        jobTemplate: {
          spec: { backoffLimit: 1, template: { spec: { ...podSpec(), restartPolicy: 'Never' } } },
        },
      },
    }),
    ...readUpstreamCases('pod-security', 'two-validations', 'not-ready'),
    ...readinessCases.flatMap(([name, namespace, , expression, rule]) =>
      warnIn(namespace, name, expression, rule),
    ),
  ])
  await driver.settle()
  await driver.install(['limited', 'injected'].map(name => statefulSet(name, podSpec())))
  for (const name of ['ledger', 'limited', 'injected']) await driver.waitForPod(name, 'db-0')
  await driver.waitForPod('shop', 'cart')
})

afterAll(async () => {
  driver?.server.close()
  await driver?.scenario.stop()
  await driver?.scenario.cluster.stop()
})

test('does not enforce an older Pod Security version that allows more', async () => {
  const policy = toPolicy('restricted:v1.21', podSecurityKind)
  expect((await driver.readiness(policy)).get('vault')?.blocker).toContain('capabilities')
  await expect(driver.change(policy, { type: 'setAction', action: 'Deny' })).rejects.toThrow('stop denying')
  expect(await driver.isDenied(pod('vault/probe', podSpec('setuid')))).toBe(true)
})

test('does not lower Pod Security for a Pod that meets the enforced level', async () => {
  const policy = toPolicy('restricted:latest', podSecurityKind)
  await expect(driver.change(policy, exempt('Pod', 'shop/cart', 'namespace'))).rejects.toThrow(
    'needs no exception',
  )
})

test('lifts only the validation that a workload fails', async () => {
  const addException = (): Promise<string> =>
    driver.change(toPolicy('house-rules'), exempt('Deployment', 'media/thumbs'))
  const { handlers } = driver.scenario.harness.engine
  const { signal } = new AbortController()
  await handlers['settings.change']({ protectedContexts: ['misspelled'] }, signal)
  expect(await addException()).toMatch(
    /^The exception lifts 1 of 2 validations: “Add a team label\.”.*misspelled/s,
  )
  await handlers['settings.change']({ protectedContexts: [] }, signal)
  await driver.settle()
  const thumbs = readUpstreamCases('two-validations')[1] as KubeObject
  const variants = [
    thumbs,
    withValue(thumbs, ['spec', 'template', 'spec', 'hostPID'], true),
    withValue(thumbs, ['metadata', 'name'], 'other'),
  ]
  expect(await Promise.all(variants.map(item => driver.isDenied(item as KubeObject)))).toEqual([
    false,
    true,
    true,
  ])
  await expect(addException()).rejects.toThrow('already has')
  const path = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/house-rules'
  await expect
    .poll(async () => at(await driver.server.read(path), 'status'))
    .toEqual({ observedGeneration: 2, typeChecking: {} })
})

test.each(readinessCases)(
  'reports the %s policy in %s as %j',
  async (name, namespace, expected, ..._policy) => {
    expect((await driver.readiness(toPolicy(name))).get(namespace)).toMatchObject(expected)
  },
)

test('checks the template of a workload whose running Pods pass', async () => {
  await driver.scenario.cluster.kubectl([
    '-n',
    'ledger',
    'set',
    'image',
    'statefulset/db',
    'app=example.com/db:latest',
  ])
  expect((await driver.readiness(toPolicy('pinned-tags'))).get('ledger')).toMatchObject(denied)
})

test('enforces a policy on the selected Namespace itself', async () => {
  await driver.change(toPolicy('namespace-label'), { type: 'denyIn', namespaces: ['limited'] })
  await driver.settle()
  expect(await driver.isDenied(namespaceWith('limited', { flawed: 'again' }), 'PATCH')).toBe(true)
})

test('warns about everything that a weaker copy allows', async () => {
  const name = 'try-pods'
  const labels = ['team', 'owner', 'tier']
  const validations = labels.map(key => ({
    expression: `"${key}" in object.metadata.labels`,
    message: `Add ${key}.`,
  }))
  const match = { resourceRules: [pods] }
  const select = (matchLabels: object): object => ({ matchResources: { namespaceSelector: { matchLabels } } })
  const annotate = (object: KubeObject, key: string, value: string): KubeObject =>
    setField(object, ['metadata', 'annotations', key], value)
  const prod = [nativePolicy(name, match, validations), binding(name, name, 'Deny', select({ try: 'y' }))]
  const matchConditions = [{ name: 'legacy', expression: 'object.metadata.name != "legacy"' }]
  const stage = [
    annotate(
      nativePolicy(name, match, validations.slice(0, 2), { matchConditions }),
      'gatehouse/exception-legacy',
      'Ticket 42',
    ),
    binding(name, name, 'Warn', select({ try: 'y' })),
    annotate(
      binding(`${name}-enforced`, name, 'Deny', select({ try: 'y', 'kubernetes.io/metadata.name': 'web' })),
      'gatehouse/copy-of',
      name,
    ),
  ]
  const isDeniedWithout = (path: string, missing: string): Promise<boolean> =>
    driver.isDenied(
      pod(path, podSpec(), {
        labels: Object.fromEntries(labels.filter(key => key !== missing).map(key => [key, 'a'])),
      }),
    )
  const probe = async (): Promise<readonly boolean[]> => {
    await driver.settle()
    return Promise.all([
      isDeniedWithout('pay/app', 'team'),
      isDeniedWithout('web/app', 'tier'),
      isDeniedWithout('web/legacy', 'team'),
      isDeniedWithout('web/app', 'team'),
    ])
  }
  await driver.install([...['pay', 'web'].map(item => namespaceWith(item, { try: 'y' })), ...prod])
  expect(await probe()).toEqual([true, true, true, true])
  const warnings = await driver.copy(stage)
  expect(await probe()).toEqual([false, false, false, true])
  expect(warnings).toMatch(/would stop denying .* in these namespaces: pay\.$/m)
  expect(warnings).toMatch(/enforced validations.*: “Add tier\.”$/m)
  expect(warnings).toContain('changes spec.matchConditions of')
  expect(warnings).toContain('adds the exception legacy')
  expect(warnings).not.toContain('spec.matchResources')
})

test('keeps the invariants for generated policies', { timeout }, async () => {
  await checkInvariants(driver, { native: generateNative, level: generatePodSecurity }, isSoak ? 12 : 4)
})

test('keeps the invariants for generated copies', { timeout }, async () => {
  await checkCopyInvariants(driver, isSoak ? 16 : 4)
})

test('is ready only if a Pod was created after injection was turned on', async () => {
  const { cluster } = driver.scenario
  await driver.install([
    namespaceWith('late', { inject: 'false' }),
    ...warnIn('late', 'no-injection', '!("testbed-1" in object.metadata.labels)', pods),
    ...warnIn('late', 'has-app', '"app" in object.metadata.labels', pods),
    statefulSet('late', podSpec()),
  ])
  await driver.waitForPod('late', 'db-0')
  const ready = { violations: 0, isPartial: false }
  const read = async (name: string) => (await driver.readiness(toPolicy(name))).get('late')
  await expect.poll(() => read('no-injection')).toMatchObject(ready)

  await cluster.kubectl(['label', 'namespace', 'late', 'inject=true', '--overwrite'])
  await expect.poll(() => read('no-injection')).toMatchObject(unknown)

  // Kubernetes records times in whole seconds.
  await setTimeout(1000)
  await cluster.kubectl(['delete', 'pod', 'db-0', '-n', 'late', '--force'])
  await expect.poll(() => read('no-injection')).toMatchObject(denied)
  await cluster.kubectl(['label', 'namespace', 'late', 'team=a', '--field-manager=other'])
  await expect.poll(() => read('has-app')).toMatchObject(ready)

  const webhooks = [{ name: 'inject.example.com', objectSelector: { matchLabels: { app: 'db' } } }]
  await cluster.kubectl([
    'patch',
    'mutatingwebhookconfiguration',
    'injector',
    '-p',
    JSON.stringify({ webhooks }),
  ])
  await expect.poll(() => read('has-app')).toMatchObject(unknown)
})

test('is not ready for a user who cannot list mutating webhooks', async () => {
  const { cluster } = driver.scenario
  const verbs = ['get', 'list', 'watch']
  const policies = ['validating', 'mutating'].flatMap(phase => [
    `${phase}admissionpolicies`,
    `${phase}admissionpolicybindings`,
  ])
  const rules = [
    { apiGroups: ['', 'apps', 'batch', 'scheduling.k8s.io', 'node.k8s.io'], resources: ['*'], verbs },
    { apiGroups: ['admissionregistration.k8s.io'], resources: policies, verbs },
  ]
  await driver.install([manifest('rbac.authorization.k8s.io/v1', 'ClusterRole', 'no-webhooks', { rules })])
  await cluster.kubectl([
    'create',
    'clusterrolebinding',
    'no-webhooks',
    '--clusterrole=no-webhooks',
    '--user=viewer',
  ])
  const harness = await startWriteHarness(cluster.userKubeconfig('viewer'))
  const viewer = new RolloutDriver(new RolloutScenario(cluster, harness))
  onTestFinished(async () => {
    viewer.server.close()
    await viewer.scenario.stop()
  })
  expect((await viewer.readiness(toPolicy('default-limits'))).get('limited')).toMatchObject(unknown)
})
