/** Compares traces and audits, from the CLI and over IPC, with a real API server. */

import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import type { TraceQuery } from '#shared/ipc/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { warmCli } from '../support/warmCli.ts'
import { reportFigure } from './figures.ts'
import { type RunningApp, startWithCluster } from './runningApp.ts'
import { admissionApiVersion, namespaceSelector, policies, policy } from './tracedPolicies.ts'
import { configMap, deployment, requests } from './tracedRequests.ts'

const runCli = warmCli()

let cluster: Cluster
let app: RunningApp
let context: string

beforeAll(async () => {
  ;({ cluster, app } = await startWithCluster())
  context = (await app.openContext()).id
  await apply([...setupObjects(), ...policies()])
  await waitForPolicies()
})
afterAll(async () => {
  await app?.stop()
  await cluster?.stop()
})

const apply = (items: readonly object[]): Promise<void> =>
  cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))

interface TraceOutput {
  readonly traces?: readonly TraceOutput[]
  readonly verdict: string
  readonly status: { readonly code: number; readonly message: string } | null
  readonly steps: readonly {
    readonly phase: string
    readonly name: string
    readonly webhook?: string
    readonly outcome: string
    readonly certainty: string
  }[]
  readonly warnings: readonly string[]
  readonly object: { readonly metadata: { readonly labels?: Readonly<Record<string, string>> } } | null
  readonly check?: {
    readonly allowed: boolean
    readonly code: number
    readonly differences: readonly string[]
  }
}

const runGatehouse = (args: readonly string[]) =>
  runCli(args, { home: cluster.dir, env: { KUBECONFIG: cluster.kubeconfig } })

let fileCount = 0

async function trace(
  object: object,
  ...args: readonly string[]
): Promise<{ readonly code: number | null; readonly output: TraceOutput }> {
  const file = join(cluster.dir, `traced-${fileCount++}.json`)
  await writeFile(file, JSON.stringify(object))
  const { code, stdout, stderr } = await runGatehouse(['trace', '-f', file, '-o', 'json', ...args])
  if (stdout === '') throw new Error(`exit ${code}: ${stderr}`)
  return { code, output: JSON.parse(stdout) as TraceOutput }
}

it('prediction and dry run agree', async () => {
  const mismatches: string[] = []
  // Batch requests with the same flags. Updates run separately, since they would affect each other.
  const batches = Map.groupBy(requests, ([name, , args]) => (args.includes('update') ? name : args.join(' ')))
  for (const batch of batches.values()) {
    const list = { apiVersion: 'v1', kind: 'List', items: batch.map(([, object]) => object) }
    const args = batch[0]?.[2] ?? []
    const dryRunResult = await trace(list, ...args, '--dry-run')
    // A dry run includes the prediction, so most batches skip the separate run outside soak tests.
    const predicted = isSoak || args.length === 0 ? await trace(list, ...args) : dryRunResult
    for (const [index, [name, , , verdict]] of batch.entries()) {
      const prediction = predicted.output.traces?.[index] ?? predicted.output
      const { verdict: observed, check } = dryRunResult.output.traces?.[index] ?? dryRunResult.output
      if (prediction.verdict !== verdict)
        mismatches.push(`${name}: predicted ${prediction.verdict}: ${JSON.stringify(prediction.status)}`)
      if (observed !== verdict) mismatches.push(`${name}: the dry run returned ${observed}`)
      mismatches.push(...(check?.differences ?? ['no dry run']).map(difference => `${name}: ${difference}`))
    }
    const code = batch.some(([, , , verdict]) => verdict === 'denied') ? 1 : 0
    expect([predicted.code, dryRunResult.code], args.join(' ')).toEqual([code, code])
  }
  reportFigure(
    'trace.check',
    `${requests.length - new Set(mismatches.map(line => line.split(':')[0])).size}/${requests.length}`,
    'requests',
    'all',
  )
  expect(mismatches).toEqual([])
})

it.each([
  ['can apply to an existing object', configMap('stored', { frozen: 'yes' }), 'allowed'],
  ['cannot apply a new object', configMap('new'), 'denied'],
] as const)('a user with patch but not create permission %s', async (_title, object, verdict) => {
  const file = join(cluster.dir, 'applied.json')
  await writeFile(file, JSON.stringify(object))
  const applyArgs = ['apply', '--server-side', '--force-conflicts', '--dry-run=server', '-f', file]
  const applied = await cluster.kubectl([...applyArgs, '--as', 'patcher'])
  expect([applied.code === 0, applied.stderr]).toEqual([verdict === 'allowed', expect.any(String)])
  const { output } = await trace(object, '--operation', 'patch', '--as', 'patcher')
  expect(output.verdict).toBe(verdict)
  if (output.status !== null) expect(applied.stderr).toContain(output.status.message)
})

it('attributes observed changes and denials to webhooks', async () => {
  const target = configMap('hooked', { hook: 'yes' })
  const predicted = await trace(target)
  expect([predicted.code, predicted.output.verdict]).toEqual([3, 'unknown'])
  expect(predicted.output.steps).toContainEqual(
    expect.objectContaining({
      webhook: 'mutate.traced.example.com',
      outcome: 'called',
      certainty: 'unknown',
    }),
  )
  const { output, code } = await trace(target, '--dry-run')
  expect([code, output.verdict]).toEqual([0, 'allowed'])
  expect(output.steps).toContainEqual(
    expect.objectContaining({
      webhook: 'mutate.traced.example.com',
      outcome: 'mutated',
      certainty: 'observed',
    }),
  )
  expect(output.object?.metadata.labels).toMatchObject({ hooked: 'yes' })
  const denied = await trace(configMap('rejected-by-hook', { hook: 'yes' }), '--dry-run')
  expect([denied.code, denied.output.verdict]).toEqual([1, 'denied'])
  expect(denied.output.steps).toContainEqual(
    expect.objectContaining({
      webhook: 'reject.traced.example.com',
      outcome: 'denied',
      certainty: 'observed',
    }),
  )
})

it('--assume-webhooks resolves an unknown verdict', async () => {
  const target = configMap('hooked', { hook: 'yes' })
  expect((await trace(target, '--assume-webhooks', 'allow')).code).toBe(0)
  expect((await trace(target, '--assume-webhooks', 'deny')).code).toBe(1)
})

it('stores nothing and sends webhooks only dry runs', async () => {
  const names = await cluster.kubectl(['get', 'cm', '-n', 'traced', '-o', 'name'])
  expect(names.stdout.trim().split('\n').sort()).toEqual([
    'configmap/critical',
    'configmap/kube-root-ca.crt',
    'configmap/stored',
  ])
  const observed = (await cluster.webhook.requests('/traced')).map(({ review }) => review.request)
  expect(observed.length).toBeGreaterThan(1)
  expect(observed.filter(({ dryRun }) => dryRun !== true)).toEqual([])
})

it('runs a dry run over IPC and reports a forbidden user', async () => {
  const query = (overrides: Partial<TraceQuery> = {}): TraceQuery => ({
    operation: 'CREATE',
    resource: { group: '', version: 'v1', resource: 'configmaps' },
    subresource: '',
    namespace: 'traced',
    name: '',
    object: { type: 'text', text: JSON.stringify(configMap('denied', { forbidden: 'yes' })) },
    user: null,
    assumeWebhooks: 'unknown',
    ...overrides,
  })
  const result = await app.client.call('admission.dryRun', { context, query: query() })
  expect(result).toMatchObject({ allowed: false, code: 422, differences: [] })
  const forbiddenResult = await app.client.call('admission.dryRun', {
    context,
    query: query({ user: { username: 'guest', groups: [] } }),
  })
  expect(forbiddenResult).toMatchObject({ allowed: false, code: 403, differences: [] })
})

it('never requests a real token, and a dry-run deletion deletes nothing', async () => {
  const query = (overrides: Partial<TraceQuery>): TraceQuery => ({
    operation: 'DELETE',
    resource: { group: '', version: 'v1', resource: 'configmaps' },
    subresource: '',
    namespace: 'traced',
    name: 'stored',
    object: { type: 'stored' },
    user: null,
    assumeWebhooks: 'unknown',
    ...overrides,
  })
  const tokenCheck = app.client.call('admission.dryRun', {
    context,
    query: query({
      operation: 'CREATE',
      resource: { group: '', version: 'v1', resource: 'serviceaccounts' },
      subresource: 'token',
      name: 'default',
      object: { type: 'text', text: 'apiVersion: authentication.k8s.io/v1\nkind: TokenRequest\nspec: {}\n' },
    }),
  })
  await expect(tokenCheck).rejects.toMatchObject({
    body: { reason: 'NoDryRun', message: expect.stringContaining('a real token') },
  })
  const deleted = await app.client.call('admission.dryRun', { context, query: query({}) })
  expect(deleted).toMatchObject({ allowed: true, code: 200 })
  const role = { group: 'rbac.authorization.k8s.io', version: 'v1', resource: 'clusterroles' }
  const roleTarget = { resource: role, namespace: '', name: 'system:discovery' }
  expect(await app.client.call('admission.dryRun', { context, query: query(roleTarget) })).toMatchObject({
    allowed: true,
  })
  expect((await cluster.kubectl(['get', 'configmap', 'stored', '-n', 'traced'])).code).toBe(0)
  expect((await cluster.kubectl(['get', 'clusterrole', 'system:discovery'])).code).toBe(0)
})

it('updates a trace when policies change', async () => {
  const query: TraceQuery = {
    operation: 'CREATE',
    resource: { group: '', version: 'v1', resource: 'configmaps' },
    subresource: '',
    namespace: 'traced',
    name: '',
    object: { type: 'text', text: JSON.stringify(configMap('late', { late: 'yes' })) },
    user: null,
    assumeWebhooks: 'unknown',
  }
  const stream = app.client.open('admission.trace', { context, query })
  await stream.until(view => view.state === 'traced' && view.trace.verdict === 'allowed', 20_000)
  await apply(
    policy('late', '!has(object.data) || !has(object.data.late)', { message: 'denied by the new policy' }),
  )
  const denied = await stream.until(
    view => view.state === 'traced' && view.trace.verdict === 'denied',
    10_000,
  )
  expect(denied).toMatchObject({
    trace: { status: { code: 422, message: expect.stringContaining('denied by the new policy') } },
  })
  stream.close()
  await cluster.kubectl(['delete', 'validatingadmissionpolicies,validatingadmissionpolicybindings', 'late'])
})

it('audits existing objects against stored and draft policies', async () => {
  const storedAudit = await runGatehouse([
    'audit',
    '--policy',
    'critical',
    '-o',
    'json',
    '--fail-on',
    'error',
  ])
  expect([storedAudit.code, storedAudit.stderr]).toEqual([0, ''])
  const draft = join(cluster.dir, 'draft.json')
  await writeFile(
    draft,
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'List',
      items: policy('draft', 'object.metadata.name != "critical"', {
        messageExpression: "'reserved name ' + object.metadata.name",
      }),
    }),
  )
  const draftAudit = await runGatehouse([
    'audit',
    '-f',
    draft,
    '-n',
    'traced',
    '-o',
    'json',
    '--fail-on',
    'error',
  ])
  expect(draftAudit.code).toBe(1)
  expect(JSON.parse(draftAudit.stdout)).toMatchObject({
    version: 1,
    findings: [
      {
        policy: 'draft',
        effect: 'denied',
        message: 'reserved name critical',
        change: 'new',
        object: { name: 'critical' },
      },
    ],
  })
  const sarif = await runGatehouse(['audit', '-f', draft, '-n', 'traced', '-o', 'sarif'])
  expect(JSON.parse(sarif.stdout)).toMatchObject({
    version: '2.1.0',
    runs: [{ results: [{ level: 'error' }] }],
  })
})

it.each([
  { args: ['trace'], code: 2, error: /Specify objects/ },
  { args: ['trace', '-f', '/missing-file'], code: 2, error: /missing-file/ },
  { args: ['trace', '-f', 'FILE', '--operation', 'nonsense'], code: 2, error: /nonsense/ },
  {
    args: ['trace', '--resource', 'configmaps', '--name', 'absent', '-n', 'traced', '--operation', 'delete'],
    code: 2,
    error: /not found/,
  },
  { args: ['trace', '-f', 'FILE', '--as-group', 'x'], code: 2, error: /--as/ },
  { args: ['audit', '-f', '/missing-file'], code: 2, error: /missing-file/ },
])('$args exits with code $code', async ({ args, code, error }) => {
  const file = join(cluster.dir, 'any.json')
  await writeFile(file, JSON.stringify(configMap('any')))
  const result = await runGatehouse(args.map(arg => (arg === 'FILE' ? file : arg)))
  expect([result.code, result.stdout]).toEqual([code, ''])
  expect(result.stderr).toMatch(error)
})

function setupObjects(): readonly object[] {
  const namespace = (name: string, labels: object) => ({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, labels },
  })
  const webhook = (name: string, path: string, condition: string, overrides: object = {}) => ({
    name,
    clientConfig: cluster.webhook.clientConfig(path),
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
    namespaceSelector,
    matchConditions: [{ name: 'hooked', expression: condition }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    ...overrides,
  })
  const hookCondition = 'has(object.data) && "hook" in object.data'
  return [
    namespace('traced', { traced: 'yes' }),
    namespace('limited', {}),
    configMap('stored', { a: '1', frozen: 'yes' }),
    configMap('critical'),
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'Role',
      metadata: { name: 'patcher', namespace: 'traced' },
      rules: [{ apiGroups: [''], resources: ['configmaps'], verbs: ['get', 'patch'] }],
    },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'RoleBinding',
      metadata: { name: 'patcher', namespace: 'traced' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'patcher' },
      subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'patcher' }],
    },
    { ...deployment, metadata: { name: 'scaled', namespace: 'traced' } },
    {
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name: 'small', namespace: 'limited' },
      spec: { hard: { 'requests.cpu': '1' } },
    },
    {
      apiVersion: admissionApiVersion,
      kind: 'MutatingWebhookConfiguration',
      metadata: { name: 'traced' },
      webhooks: [webhook('mutate.traced.example.com', '/traced/mutate', hookCondition)],
    },
    {
      apiVersion: admissionApiVersion,
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'traced' },
      webhooks: [
        webhook(
          'reject.traced.example.com',
          '/traced/reject',
          `${hookCondition} && object.metadata.name.startsWith("rejected")`,
        ),
      ],
    },
  ]
}

/** Polls with dry runs until the policies take effect, about a second after they are stored. */
async function waitForPolicies(): Promise<void> {
  await cluster.webhook.setResponse('/traced/mutate', {
    patch: [{ op: 'add', path: '/metadata/labels', value: { hooked: 'yes' } }],
  })
  await cluster.webhook.setResponse('/traced/reject', {
    allowed: false,
    status: { message: 'denied by test' },
  })
  const waitForOutput = (command: string, text: string) =>
    vi.waitFor(
      async () => {
        const { stdout, stderr } = await cluster.kubectl(command.split(' '))
        expect(stdout + stderr).toContain(text)
      },
      { timeout: 60_000, interval: 250 },
    )
  // The API server loads policies in order, so probe the last one of each kind.
  await waitForOutput('delete configmap critical -n traced --dry-run=server', 'cannot be deleted')
  await waitForOutput(
    'create configmap probe -n traced --from-literal=label=web --dry-run=server -o json',
    '"injected"',
  )
  // Controllers fill in the quota status and create these objects.
  await waitForOutput('get quota small -n limited -o jsonpath={.status.used}', 'requests.cpu')
  await waitForOutput('get configmaps -n traced -o name', 'kube-root-ca.crt')
  for (const name of ['traced', 'limited'])
    await waitForOutput(`get serviceaccounts -n ${name} -o name`, 'serviceaccount/default')
}
