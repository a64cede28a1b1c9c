/** Calls to mutating webhooks through a port forward, compared with the audit log of a real API server. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import type { DryRunCheckResult, TraceQuery, WebhookConsent } from '#shared/ipc/index.ts'
import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { Api, pathOf, retry } from '../support/platform/api.ts'
import { type Backends, hosts, patchResponse, startBackends } from '../support/platform/backends.ts'
import * as objects from '../support/platform/objects.ts'
import { type RunningApp, startGatehouse } from './runningApp.ts'

const { object, rule, injector } = objects
const addLabel = (key: string, value: string): object => ({
  op: 'add',
  path: `/metadata/labels/${key}`,
  value,
})

/** The patch of each webhook, by name. A webhook applies to objects that have its name as a label. */
const patches: Readonly<Record<string, (received: unknown) => readonly object[]>> = {
  // Sees the sidecar and its default imagePullPolicy only when it is reinvoked.
  count: pod => [
    addLabel(
      'pull',
      listAt(pod, 'spec', 'containers')
        .map(item => textAt(item, 'imagePullPolicy'))
        .join('.'),
    ),
  ],
  sidecar: () => [
    { op: 'add', path: '/spec/containers/-', value: { name: 'proxy', image: 'proxy:latest' } },
    addLabel('meshed', 'x'),
  ],
  // Matches only after the sidecar webhook has added this label.
  meshed: () => [{ op: 'add', path: '/metadata/annotations', value: { mesh: 'on' } }],
  random: () => [addLabel('nonce', crypto.randomUUID())],
  secret: () => [
    { op: 'add', path: '/data/key', value: btoa('replaced-at-once') },
    { op: 'add', path: '/data/key', value: btoa('from-the-vault') },
  ],
  'wrong-ca': () => [addLabel('untrusted', 'x')],
  noop: () => [],
  url: () => [],
  external: () => [],
  old: () => [addLabel('old', 'called')],
}
const names = [...Object.keys(patches), 'deny', 'bad-uid']

let folder: string
let backends: Backends
let cluster: Cluster
const sessions = new Map<string, { app: RunningApp; context: string }>()
/** The reviews that the webhooks received, by client. */
const received = { gatehouse: [] as unknown[], apiServer: [] as unknown[] }

function createWebhook(name: string): object {
  const service = { ...injector.service.metadata, path: `/${name}` }
  const caBundle = btoa(name === 'wrong-ca' ? backends.otherCa : backends.tls.cert)
  const targets: Record<string, object> = {
    url: { url: cluster.webhook.clientConfig('/mutate-1').url, caBundle: btoa(cluster.webhook.caPem) },
    external: { service: { ...service, name: 'external' }, caBundle },
  }
  return objects.webhook(`${name}.example.com`, service, rule('', '*', ['CREATE', 'UPDATE', 'DELETE']), {
    clientConfig: targets[name] ?? { service, caBundle },
    objectSelector: { matchExpressions: [{ key: name, operator: 'Exists' }] },
    reinvocationPolicy: name === 'count' ? 'IfNeeded' : 'Never',
    failurePolicy: name === 'wrong-ca' || name === 'external' ? 'Ignore' : 'Fail',
    admissionReviewVersions: name === 'old' ? ['v2', 'v1beta1', 'v1'] : ['v1'],
  })
}

const labels = (keys: readonly string[]): object => Object.fromEntries(keys.map(key => [key, 'x']))
const pod = (...keys: string[]): KubeObject =>
  object('v1', 'Pod', 'default/web', { spec: { containers: [objects.container] } }, { labels: labels(keys) })

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'webhook-calls-'))
  backends = await startBackends(folder)
  for (const name of names)
    backends.webhooks.set(`/${name}`, (review, { headers }) => {
      received[headers['user-agent'] === 'gatehouse' ? 'gatehouse' : 'apiServer'].push({ name, review })
      if (name === 'deny') return { allowed: false, status: { code: 403, message: 'not today' } }
      return name === 'bad-uid'
        ? { uid: 'other' }
        : patchResponse(patches[name]?.(at(review, 'request', 'object')) ?? [])
    })
  // Patches are logged only from the level Request.
  const auditPolicy = join(folder, 'audit.json')
  const rules = [{ level: 'Request', verbs: ['create'], resources: [{ resources: ['pods'] }] }]
  await writeFile(auditPolicy, JSON.stringify({ apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules }))
  const apiServerFlags = [...backends.apiServerFlags, `--audit-policy-file=${auditPolicy}`]
  cluster = await startCluster({ audit: true, apiServerFlags })
  const api = new Api(cluster)
  const rbac = 'rbac.authorization.k8s.io'
  for (const item of [
    object('v1', 'Namespace', 'mesh-system'),
    ...Object.values(injector),
    object('v1', 'Service', 'mesh-system/external', {
      spec: { type: 'ExternalName', externalName: 'hook.invalid' },
    }),
    object(`${rbac}/v1`, 'ClusterRole', 'no-forward', {
      rules: [
        {
          apiGroups: ['', 'discovery.k8s.io'],
          resources: [
            'pods',
            'services',
            'endpointslices',
            'namespaces',
            'serviceaccounts',
            'limitranges',
            'resourcequotas',
          ],
          verbs: ['get', 'list', 'watch', 'create'],
        },
        {
          apiGroups: ['admissionregistration.k8s.io', 'scheduling.k8s.io'],
          resources: ['*'],
          verbs: ['get', 'list', 'watch'],
        },
      ],
    }),
    object(`${rbac}/v1`, 'ClusterRoleBinding', 'no-forward', {
      roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'no-forward' },
      subjects: [{ apiGroup: rbac, kind: 'User', name: 'viewer' }],
    }),
    object(objects.admissionApiVersion, 'MutatingWebhookConfiguration', 'calls', {
      webhooks: names.map(createWebhook),
    }),
  ])
    await api.create(item)
  await retry(async () => {
    const result = await api.send('POST', `${pathOf(pod()).replace('/web', '')}?dryRun=All`, pod('sidecar'))
    expect(result.metadata.labels).toHaveProperty('meshed')
  })
  for (const user of ['admin', 'viewer'] as const) {
    const app = await startGatehouse({ kubeconfig: cluster.userKubeconfig(user) })
    sessions.set(user, { app, context: (await app.openContext()).id })
  }
})
afterAll(async () => {
  for (const { app } of sessions.values()) await app.stop()
  await cluster?.stop()
  backends?.close()
  await rm(folder, { recursive: true, force: true })
})
beforeEach(() => {
  received.gatehouse.length = 0
  received.apiServer.length = 0
})

const consentTo = (name: string): WebhookConsent => ({
  configuration: 'calls',
  name: `${name}.example.com`,
  address: `https://${hosts.injector}:443/${name}`,
})

function callWebhooks(
  manifest: KubeObject,
  { user = 'admin', webhooks = names.map(consentTo), overrides = {} as Partial<TraceQuery> } = {},
): Promise<DryRunCheckResult> {
  const session = sessions.get(user)
  if (session === undefined) throw new Error(`No session for ${user}.`)
  const group = manifest.kind === 'Deployment' ? 'apps' : ''
  const query: TraceQuery = {
    operation: 'CREATE',
    resource: { group, version: 'v1', resource: `${manifest.kind.toLowerCase()}s` },
    ...{ subresource: '', namespace: 'default', name: '', user: null, assumeWebhooks: 'unknown' },
    object: { type: 'text', text: JSON.stringify(manifest) },
    ...overrides,
  }
  return session.app.client.call('admission.callWebhooks', { context: session.context, query, webhooks })
}

const calledNames = (): readonly string[] => received.gatehouse.map(item => textAt(item, 'name'))
const stepOf = ({ trace }: DryRunCheckResult, name: string): unknown =>
  trace.steps.find(({ webhook }) => webhook === `${name}.example.com`)

function webhookAnnotations(annotations: Readonly<Record<string, string>>): Record<string, unknown> {
  const entries = Object.entries(annotations).filter(([key]) => /^(patch|mutation)\.webhook\./.test(key))
  return Object.fromEntries(entries.map(([key, value]) => [key, JSON.parse(value)]))
}

it('gets the patches in the audit log, with three webhooks and reinvocation', async () => {
  const result = await callWebhooks(pod('count', 'sidecar'))
  expect(calledNames()).toEqual(['count', 'sidecar', 'meshed', 'count'])
  const events = (await readFile(cluster.auditLog ?? '', 'utf8'))
    .trim()
    .split('\n')
    .map(line => JSON.parse(line))
  const event = events.findLast(
    ({ requestURI, stage }) => stage === 'ResponseComplete' && requestURI.includes('fieldManager=gatehouse'),
  )
  const logged = webhookAnnotations(event.annotations)
  expect(Object.keys(logged)).toHaveLength(8)
  expect(webhookAnnotations(result.trace.auditAnnotations)).toEqual(logged)
  expect(result).toMatchObject({
    differences: [],
    webhookCalls: { calledCount: 3, skipped: [], check: 'same' },
  })
  expect(result.trace.steps.filter(step => step.isDirectCall).map(({ reason }) => reason)).toEqual([
    'Adds metadata.labels.pull.',
    expect.stringContaining('spec.containers'),
    'Adds metadata.annotations.',
    'Changes metadata.labels.pull.',
  ])
})

const normalize = (reviews: unknown): unknown =>
  JSON.parse(JSON.stringify(reviews).replaceAll(/kube-api-access-\w+/g, ''), (key, value) =>
    ['uid', 'managedFields'].includes(key) ? undefined : value,
  )

it('sends the same reviews as the API server, apart from generated values', async () => {
  await callWebhooks(pod('count', 'sidecar', 'old'))
  expect(calledNames()).toHaveLength(5)
  expect(normalize(received.gatehouse)).toEqual(normalize(received.apiServer))
})

it.each(['UPDATE', 'DELETE'] as const)(
  'sends the same review as the API server to %s a stored object',
  async operation => {
    const name = operation.toLowerCase()
    const stored = await new Api(cluster).create(
      object('v1', 'ConfigMap', `default/${name}`, {}, { labels: labels(['noop']) }),
    )
    received.apiServer.length = 0
    await callWebhooks(stored, { overrides: { operation, name, object: { type: 'stored' } } })
    expect(calledNames()).toEqual(['noop'])
    expect(normalize(received.gatehouse)).toEqual(normalize(received.apiServer))
  },
)

it('calls the webhooks for the Pod of a workload', async () => {
  const result = await callWebhooks(objects.deployment('default/web', {}, labels(['sidecar'])))
  expect(result).toMatchObject({ differences: [], webhookCalls: { calledCount: 2, check: 'same' } })
  expect(result.trace.pods?.steps.filter(step => step.isDirectCall && step.change)).toHaveLength(2)
  expect(received.gatehouse[0]).toMatchObject({
    review: {
      request: { dryRun: true, userInfo: { username: expect.stringContaining('replicaset-controller') } },
    },
  })
})

it('reports a result that differs from the dry run', async () => {
  expect(await callWebhooks(pod('random'))).toMatchObject({
    differences: [expect.stringContaining('metadata.labels.nonce')],
    webhookCalls: { check: 'different' },
  })
})

it.each([
  ['deny', 'denied the request: not today'],
  ['bad-uid', 'received invalid webhook response: expected response.uid='],
])('stops at the %s webhook, as the API server does', async (name, message) => {
  const result = await callWebhooks(pod(name))
  expect(result.message).toContain(message)
  expect(stepOf(result, name)).toMatchObject({
    outcome: 'denied',
    isDirectCall: true,
    reason: expect.stringContaining(message),
  })
  expect(result.webhookCalls?.check).toBe('unchecked')
})

it('sends nothing to a server that the caBundle does not verify, and applies failurePolicy', async () => {
  const result = await callWebhooks(pod('wrong-ca', 'old'))
  expect(calledNames()).toEqual(['old'])
  expect(stepOf(result, 'wrong-ca')).toMatchObject({
    outcome: 'error',
    reason: expect.stringContaining('failed to verify certificate'),
  })
  expect(result.webhookCalls?.check).toBe('same')
})

it('calls neither a URL nor an ExternalName Service, and marks later calls as uncertain', async () => {
  const result = await callWebhooks(pod('url', 'external', 'old'))
  expect(calledNames()).toEqual(['old'])
  expect(await cluster.webhook.requests('/mutate-1')).toHaveLength(1) // From the API server's dry run.
  expect(result.webhookCalls).toMatchObject({
    check: 'different',
    skipped: [
      { reason: expect.stringContaining('uses a URL') },
      { reason: expect.stringContaining('ExternalName') },
    ],
  })
  expect(stepOf(result, 'old')).toMatchObject({ outcome: 'mutated', certainty: 'unknown' })
  expect(stepOf(result, 'external')).toMatchObject({
    change: { candidates: ['url.example.com', 'external.example.com', 'old.example.com'] },
  })
})

it('calls only the confirmed webhooks, at the confirmed address', async () => {
  const webhooks = [consentTo('sidecar'), { ...consentTo('count'), address: consentTo('old').address }]
  const result = await callWebhooks(pod('count', 'sidecar'), { webhooks })
  expect(calledNames()).toEqual(['sidecar'])
  expect(result.webhookCalls?.skipped.map(({ name }) => name)).toEqual([
    'count.example.com',
    'meshed.example.com',
  ])
})

it('masks Secret values in patches', async () => {
  const secret = object(
    'v1',
    'Secret',
    'default/s',
    { data: { own: btoa('my-own-value') } },
    { labels: labels(['secret']) },
  )
  const result = await callWebhooks(secret)
  expect(stepOf(result, 'secret')).toMatchObject({ outcome: 'mutated', reason: 'Adds data.key.' })
  expect(result.webhookCalls?.check).toBe('same')
  for (const value of ['replaced-at-once', 'from-the-vault', 'my-own-value'].flatMap(text => [
    text,
    btoa(text),
  ]))
    expect(JSON.stringify(result)).not.toContain(value)
})

it('reports a forbidden port forward as unknown, not as a failing webhook', async () => {
  const result = await callWebhooks(pod('old'), { user: 'viewer' })
  expect(result).toMatchObject({
    allowed: true,
    webhookCalls: { calledCount: 0, skipped: [{ reason: expect.stringContaining('pods/portforward') }] },
  })
})

it('calls no webhook as a user who cannot be impersonated', async () => {
  const overrides = { user: { username: 'root', groups: ['system:masters'] } }
  await expect(callWebhooks(pod('old'), { user: 'viewer', overrides })).rejects.toThrow(
    'No permission to impersonate',
  )
})

it('sends nothing in a read-only context', async () => {
  const session = sessions.get('admin')
  await session?.app.client.call('settings.change', { protectedIds: [session.context] })
  await expect(callWebhooks(pod('old'))).rejects.toThrow('read-only')
  expect(received).toEqual({ gatehouse: [], apiServer: [] })
})
