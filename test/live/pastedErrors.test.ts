/** Provokes real errors from kubectl, Helm and controllers, and checks that Gatehouse finds their cause. */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { CauseTarget, DenialCause } from '#shared/ipc/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { hasHelm, upgradeRelease } from '../support/realistic/index.ts'
import { namespaces, pastedErrorObjects } from './pastedErrorObjects.ts'
import { type RunningApp, startGatehouse, startWithCluster } from './runningApp.ts'

const pollOptions = { timeout: 40_000, interval: 200 }
let cluster: Cluster
let app: RunningApp
let context: string

const toJsonLines = (objects: readonly object[]): string =>
  objects.map(item => JSON.stringify(item)).join('\n')
const kubectlStderr = async (command: string, ...objects: readonly object[]): Promise<string> =>
  (await cluster.kubectl(command.split(' '), { input: toJsonLines(objects) })).stderr

const configMap = (name: string, key: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  data: { [key]: 'x' },
})
/** Each data key triggers a different policy or webhook in pastedErrorObjects.ts. */
const configMapError =
  (key: string, namespace = 'rules') =>
  () =>
    kubectlStderr(`create configmap ${key} -n ${namespace} --from-literal=${key}=x --dry-run=server`)
const podSpec = (container: object = {}, spec: object = {}) => ({
  containers: [{ name: 'app', image: 'app:1', ...container }],
  ...spec,
})
const podError = (namespace: string, container?: object, spec?: object) => () =>
  kubectlStderr(`create -n ${namespace} -f -`, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'denied' },
    spec: podSpec(container, spec),
  })

/** Creates a workload and returns the error from its condition (ReplicaSet) or its FailedCreate event. */
const controllerError =
  (kind: string, namespace: string, container?: object) => async (): Promise<string> => {
    const name = kind.toLowerCase()
    const isJob = kind === 'Job'
    const template = {
      metadata: { labels: { name } },
      spec: podSpec(container, isJob ? { restartPolicy: 'Never' } : {}),
    }
    const spec = isJob ? { template } : { template, selector: { matchLabels: { name } } }
    await kubectlStderr(`create -n ${namespace} -f -`, {
      apiVersion: isJob ? 'batch/v1' : 'apps/v1',
      kind,
      metadata: { name },
      spec,
    })
    const query =
      kind === 'ReplicaSet'
        ? `replicaset ${name} -o jsonpath={.status.conditions[0].message}`
        : `events --field-selector=reason=FailedCreate,involvedObject.kind=${kind} -o jsonpath={.items[*].message}`
    return vi.waitUntil(
      async () => (await cluster.kubectl(`get -n ${namespace} ${query}`.split(' '))).stdout,
      pollOptions,
    )
  }

const helmError = (name: string, replicas: number): Promise<string> =>
  upgradeRelease(cluster, { namespace: 'rules', name }, 'webapp', { replicas }).then(
    () => '',
    (error: { readonly stderr: string }) => error.stderr,
  )

function summarize(target: CauseTarget): string {
  if (target.type === 'policy') {
    const { policy, binding, rules } = target.selection
    return [policy, binding, ...rules].join(' ').trim()
  }
  if (target.type === 'webhook') return `${target.selection.configuration} ${target.selection.webhook}`
  if (target.type === 'access' || target.type === 'release') return target.detail
  const { resource, namespace, name } = target.ref
  const checks = target.violation?.checks.map(check => check.split(' (')[0]) ?? []
  return [`${resource.resource} ${namespace}/${name}`, ...checks].join(', ')
}

async function findCauses(
  text: string,
  { client } = app,
  contextId = context,
): Promise<readonly DenialCause[]> {
  const stream = client.open('admission.causes', { contexts: [contextId], text, namespace: '' })
  const [result] = await stream.until(
    ([first]) => first?.causes.every(({ state }) => state !== 'loading') === true,
  )
  stream.close()
  return result?.causes ?? []
}

/** Checks the error as printed, embedded in JSON, hard-wrapped, and with CI log timestamps. */
async function expectCauses(text: string, expected: readonly string[]): Promise<void> {
  const wrapped = text.replace(/.{60}/g, '$&\n')
  const prefixed = wrapped.replace(/^/gm, '2026-01-01T10:00:00.1234567Z ')
  for (const variant of [text, JSON.stringify({ message: text }), wrapped, prefixed]) {
    const targets = (await findCauses(variant)).flatMap(cause => cause.targets)
    const summaries = [...new Set(targets.map(summarize))]
    // A line break inside the name of a Pod Security check becomes a space.
    const normalize = (all: readonly string[]) =>
      variant === wrapped || variant === prefixed ? all.map(item => item.replaceAll(' ', '')) : all
    expect(normalize(summaries), variant).toEqual(normalize(expected))
  }
}

/** The result of `summarize` for a rule of a validating policy. */
const ruleSummary = (policy: string, path: string, binding = policy): string =>
  `validating/${policy} validating/${binding} ${path}`
const keysPolicyRule = (index: number): string => ruleSummary('keys', `validations[${index}]`, 'keys-rules')
const latestTagRule = ruleSummary('images', 'validations[1]')
const restrictedViolations =
  'namespaces /strict, allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile'

const cases: readonly (readonly [
  name: string,
  produceError: () => Promise<string>,
  ...expected: string[],
])[] = [
  ['a static message', configMapError('short'), keysPolicyRule(0)],
  ['a message that starts with another rule’s message', configMapError('long'), keysPolicyRule(1)],
  ['a rule without a message', configMapError('bare'), keysPolicyRule(2)],
  ['a concatenated messageExpression', configMapError('joined'), keysPolicyRule(3)],
  ['a formatted messageExpression', configMapError('format'), keysPolicyRule(4)],
  ['a CEL runtime error', configMapError('crash'), keysPolicyRule(5)],
  ['two rules with one message', configMapError('twin-b'), `${keysPolicyRule(6)} validations[7]`],
  ['a messageExpression that fails', configMapError('fallback'), keysPolicyRule(8)],
  ['a second binding', configMapError('short', 'other'), ruleSummary('keys', 'validations[0]', 'keys-other')],
  [
    'a match condition that fails',
    configMapError('condition'),
    ruleSummary('condition', 'matchConditions[1]'),
  ],
  ['a warning', configMapError('advice'), ruleSummary('advice', 'validations[0]')],
  [
    'a missing parameter',
    () => kubectlStderr('create secret generic s -n other'),
    'validating/params-missing',
  ],
  [
    'a mutation’s CEL error',
    configMapError('mutate-error'),
    'mutating/mutate-error mutating/mutate-error mutations[1]',
  ],
  [
    'a mutation’s invalid patch',
    configMapError('mutate-patch'),
    'mutating/mutate-patch mutating/mutate-patch mutations[1]',
  ],
  [
    'kubectl apply of a change',
    () => kubectlStderr('apply -n rules -f -', configMap('stored', 'joined')),
    keysPolicyRule(3),
  ],
  [
    'server-side apply',
    () => kubectlStderr('apply --server-side -n rules -f -', configMap('a', 'bare')),
    keysPolicyRule(2),
  ],
  [
    'kubectl apply with three errors',
    () =>
      kubectlStderr(
        'apply -n rules -f -',
        configMap('a', 'short'),
        configMap('b', 'deny'),
        configMap('c', 'format'),
      ),
    keysPolicyRule(0),
    'validating/checks deny.example.com',
    keysPolicyRule(4),
  ],
  [
    'kubectl delete',
    () => kubectlStderr('delete configmap stored -n rules'),
    ruleSummary('keep', 'validations[0]'),
  ],
  [
    'kubectl exec',
    () => kubectlStderr('exec -n rules running -- true'),
    ruleSummary('no-exec', 'validations[0]'),
  ],
  ['a webhook denial', configMapError('deny'), 'validating/checks deny.example.com'],
  ['a webhook’s HTTP 500', configMapError('error'), 'validating/checks error.example.com'],
  ['a webhook timeout', configMapError('slow'), 'validating/checks slow.example.com'],
  [
    'a mutating webhook’s invalid response',
    configMapError('invalid'),
    'mutating/changes invalid.example.com',
  ],
  ['an exceeded quota whose name is not unique', podError('full'), 'resourcequotas full/compute'],
  ['a quota that requires requests', podError('sized'), 'resourcequotas sized/memory'],
  [
    'a LimitRange maximum',
    podError('limits', { resources: { limits: { cpu: '2' } } }),
    'limitranges limits/cpu',
  ],
  [
    'a LimitRange minimum',
    podError('limits', { resources: { requests: { memory: '1Mi' } } }),
    'limitranges limits/memory',
  ],
  [
    'a LimitRange ratio',
    podError('other', { resources: { requests: { cpu: '100m' }, limits: { cpu: '1' } } }),
    'limitranges other/ratio',
  ],
  ['a Pod Security denial', podError('strict'), restrictedViolations],
  [
    'a Pod Security level shared by two namespaces',
    podError('base-b', {}, { hostPID: true }),
    'namespaces /base-a, host namespaces',
    'namespaces /base-b, host namespaces',
  ],
  [
    'a Pod Security warning',
    () => kubectlStderr('create deployment web -n strict --image=app:1 --dry-run=server'),
    restrictedViolations,
  ],
  [
    'a ReplicaSet condition from a policy',
    controllerError('ReplicaSet', 'rules', { image: 'app:latest' }),
    latestTagRule,
  ],
  [
    'a ReplicaSet condition from a quota',
    controllerError('ReplicaSet', 'full'),
    'resourcequotas full/compute',
  ],
  [
    'a StatefulSet event from a policy',
    controllerError('StatefulSet', 'rules', { image: 'app' }),
    ruleSummary('images', 'validations[0]'),
  ],
  ['a StatefulSet event from Pod Security', controllerError('StatefulSet', 'strict'), restrictedViolations],
  ['a Job event from a policy', controllerError('Job', 'rules', { image: 'app:latest' }), latestTagRule],
  [
    'a Job event from a LimitRange',
    controllerError('Job', 'limits', { resources: { limits: { cpu: '2' } } }),
    'limitranges limits/cpu',
  ],
  [
    'an RBAC denial',
    () => kubectlStderr('get deployments -n rules --as=intern'),
    'No RoleBinding or ClusterRoleBinding allowed intern to list deployments.apps in namespace rules.',
  ],
]

beforeAll(async () => {
  ;({ cluster, app } = await startWithCluster())
  context = (await app.openContext()).id
  expect(await kubectlStderr('create -f -', ...pastedErrorObjects(cluster.webhook))).toBe('')
  // The API server loads policies and webhooks in the background.
  // Mutating policies fail with a 503 until the API server has also loaded the OpenAPI schemas.
  const isRuleError = (text: string): boolean => text !== '' && !text.includes('There can be a delay')
  for (const key of ['advice', 'mutate-patch', 'deny', 'invalid'])
    await vi.waitUntil(async () => isRuleError(await configMapError(key)()), pollOptions)
  await vi.waitUntil(
    () =>
      kubectlStderr('run probe -n rules --image=app --dry-run=server').then(text =>
        text.includes('need a tag'),
      ),
    pollOptions,
  )
  for (const name of namespaces)
    await vi.waitUntil(
      async () => (await kubectlStderr(`get serviceaccount default -n ${name}`)) === '',
      pollOptions,
    )
  await kubectlStderr('wait resourcequota --all -A --for=jsonpath={.status.used}')
  await kubectlStderr('apply -n rules -f -', configMap('stored', 'fine'))
  await kubectlStderr('run running -n rules --image=app:1')
  await kubectlStderr('wait pod running -n rules --for=condition=Ready')
}, 240_000)

afterAll(async () => {
  await app?.stop()
  await cluster?.stop()
})

for (const [name, produceError, ...expected] of cases)
  it(`finds the cause for ${name}`, async () => expectCauses(await produceError(), expected))

describe.skipIf(!hasHelm)('Helm', () => {
  it('finds the cause of a failed install', async () =>
    expectCauses(await helmError('first', 7), [ruleSummary('replicas', 'validations[0]')]))

  it('finds the cause of a failed upgrade', async () => {
    expect(await helmError('second', 1)).toBe('')
    await expectCauses(await helmError('second', 6), [ruleSummary('replicas', 'validations[1]')])
  })
})

it('reports ambiguous rules and namespaces', async () => {
  expect((await findCauses(await configMapError('twin-a')()))[0]?.targets[0]?.detail).toContain('Ambiguous')
  const error = await podError('base-b', {}, { hostPID: true })()
  expect((await findCauses(error))[0]?.note).toContain('Ambiguous')
  await expectCauses(`$ kubectl create -n base-b -f pod.yaml\n${error}`, [
    'namespaces /base-b, host namespaces',
  ])
})

it('distinguishes a missing policy from one that the user cannot list', async () => {
  const error = await configMapError('short')()
  expect(await findCauses(error.replace("'keys'", "'gone'"))).toMatchObject([
    { state: 'missing', targets: [] },
  ])
  const viewer = await startGatehouse({ kubeconfig: cluster.userKubeconfig('viewer') })
  try {
    expect(await findCauses(error, viewer, (await viewer.openContext()).id)).toMatchObject([
      { state: 'unknown', targets: [] },
    ])
  } finally {
    await viewer.stop()
  }
})
