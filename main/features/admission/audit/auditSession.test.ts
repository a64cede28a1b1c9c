import { afterEach, expect, it } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ObjectWatch } from '#main/cluster/watch/index.ts'
import { type Clock, Observable, systemClock } from '#shared/async/index.ts'
import type { AuditRequest } from '#shared/ipc/index.ts'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import { reportBudget } from '#test/support/budget.ts'
import { AuditSession } from './auditSession.ts'

const group = 'admissionregistration.k8s.io'
const policyKinds = ['Validating', 'Mutating'].flatMap(prefix =>
  ['AdmissionPolicy', 'AdmissionPolicyBinding'].map(kind => `${prefix}${kind}`),
)

function makeResourceInfo(kind: string, overrides: Partial<ResourceInfo>): ResourceInfo {
  return {
    group,
    version: 'v1',
    resource: `${kind.toLowerCase()}s`.replace(/ys$/, 'ies'),
    kind,
    singular: '',
    shortNames: [],
    categories: [],
    namespaced: false,
    verbs: ['list', 'watch'],
    preferred: true,
    subresources: [],
    ...overrides,
  }
}

const servedResources = [
  ...policyKinds.map(kind => makeResourceInfo(kind, {})),
  makeResourceInfo('ConfigMap', { group: '', namespaced: true }),
  makeResourceInfo('Secret', { group: '', namespaced: true }),
  makeResourceInfo('Pod', { group: '', namespaced: true }),
  makeResourceInfo('Namespace', { group: '' }),
]

const policy: KubeObject = {
  apiVersion: `${group}/v1`,
  kind: 'ValidatingAdmissionPolicy',
  metadata: { name: 'p' },
  spec: {
    matchConstraints: {
      resourceRules: [
        { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] },
      ],
    },
    validations: [{ expression: 'object.metadata.name != "x"', message: 'name must not be x' }],
  },
}
const binding: KubeObject = {
  apiVersion: `${group}/v1`,
  kind: 'ValidatingAdmissionPolicyBinding',
  metadata: { name: 'p' },
  spec: { policyName: 'p', validationActions: ['Deny'] },
}
const configMap: KubeObject = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'x', namespace: 'a' },
}
const namespace: KubeObject = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'a' } }

/** Runs 100 times faster than real time. */
const fastClock: Clock = {
  ...systemClock,
  elapsed: () => performance.now() * 100,
  after: (milliseconds, run) => systemClock.after(milliseconds / 100, run),
}

const sessions: AuditSession[] = []
afterEach(() => {
  for (const session of sessions.splice(0)) session.close()
})

interface RunOptions {
  /** Kinds whose watches never sync. */
  readonly stalledKinds?: readonly string[]
  readonly clock?: Clock
  readonly request?: Partial<AuditRequest>
  readonly batchTimeoutMs?: number
  readonly onChange?: (session: AuditSession) => void
}

/** Runs an audit against a fake cluster with these objects. */
async function runAudit(objects: readonly KubeObject[], overrides: RunOptions = {}): Promise<AuditSession> {
  const { stalledKinds = [], clock = fastClock, onChange = () => undefined } = overrides
  const listObjects = (resource: string): readonly KubeObject[] => {
    const kind = servedResources.find(item => item.resource === resource)?.kind
    return objects.filter(item => item.kind === kind)
  }
  const api = {
    context: 'c',
    discovery: new Observable({ resources: servedResources, failures: [], readAt: 1 }),
    find: () => null,
    findKind: (_: string, kind: string) => servedResources.find(item => item.kind === kind) ?? null,
    schema: async () => ({ root: null, schemas: {} }),
    list: async (resourceInfo: ResourceInfo) => ({
      items: listObjects(resourceInfo.resource),
      continue: '',
      remaining: 0,
    }),
    session: { state: new Observable({ serverVersion: 'v1.36.3' }) },
  } as unknown as ApiClient
  const watches = {
    objects: (_: unknown, { resource }: { readonly resource: { readonly resource: string } }) => {
      const isStalled = stalledKinds.includes(
        servedResources.find(item => item.resource === resource.resource)?.kind ?? '',
      )
      return {
        phase: { get: () => ({ phase: isStalled ? 'loading' : 'live' }) },
        objects: new Map(listObjects(resource.resource).map(item => [item.metadata.name, item])),
        isSynced: !isStalled,
        subscribe: () => () => undefined,
        release: () => undefined,
      } as unknown as ObjectWatch
    },
  }
  const opa = { evaluate: async () => new Map() }
  const sourcesFor = <Sources>(_context: string, sources: Sources) => sources
  const options = {
    ...overrides,
    api,
    watches,
    clock,
    opa,
    isSnapshot: false,
    sourcesFor,
    onChange: () => onChange(session),
  }
  const session: AuditSession = new AuditSession(options, { context: 'c', ...overrides.request })
  sessions.push(session)
  await session.ended
  return session
}

const signal = new AbortController().signal

it('reports policy lists that time out as gaps, in the view and in exports', async () => {
  const session = await runAudit([policy, binding, configMap, namespace], { stalledKinds: policyKinds })
  const { state, gaps } = session.view()
  const timeoutMessages = policyKinds.map(kind => `Timed out loading ${kind}.`)
  expect([state, gaps.map(({ message }) => message).sort()]).toEqual(['done', timeoutMessages.sort()])
  const { text } = await session.exportFile('json', signal)
  expect(JSON.parse(text)).toMatchObject({
    findings: [],
    gaps: expect.arrayContaining(timeoutMessages),
    assumptions: [expect.stringContaining('system:masters')],
  })
}, 120_000)

it('exports the findings in every format while the audit is open', async () => {
  const session = await runAudit([policy, binding, configMap, namespace])
  expect(session.view()).toMatchObject({ state: 'done', gaps: [], totals: { findings: 1, omitted: 0 } })
  for (const format of ['csv', 'json', 'sarif'] as const)
    expect((await session.exportFile(format, signal)).text).toContain('ValidatingAdmissionPolicy')
}, 120_000)

const configMaps = (count: number): readonly KubeObject[] =>
  Array.from({ length: count }, (_, index) => ({
    ...configMap,
    metadata: { name: 'x', namespace: 'a', uid: `${index}` },
  }))

/** Takes a few milliseconds per object. */
const slowPolicy: KubeObject = {
  ...policy,
  spec: {
    ...(policy.spec as object),
    validations: [
      { expression: 'object.metadata.name != "x"', message: 'name must not be x' },
      { expression: `${'[1,2,3,4,5,6,7,8].all(a,'.repeat(4)}true${')'.repeat(4)}` },
    ],
  },
}

it.each([
  ['after the current batch', systemClock],
  ['during a batch', fastClock],
])(
  'cancels promptly %s, keeps its findings and marks exports as incomplete',
  async (_name, clock) => {
    let canceledAt = 0
    const session = await runAudit([slowPolicy, binding, namespace, ...configMaps(20_000)], {
      clock,
      onChange: audit => {
        if (canceledAt > 0 || audit.view().done === 0) return
        canceledAt = performance.now()
        audit.cancel()
      },
    })
    const durationMs = performance.now() - canceledAt
    const { state, done, total, totals } = session.view()
    expect([state, total, totals.findings]).toEqual(['cancelled', 20_000, done])
    expect(done).toBeGreaterThan(0)
    expect(done).toBeLessThan(10_000)
    reportBudget('audit.cancel', durationMs, 'ms', 8000)
    for (const format of ['csv', 'json', 'sarif'] as const) {
      const { text } = await session.exportFile(format, signal)
      expect(text).toContain(`it stopped after ${done.toLocaleString('en-US')} of 20,000 objects.`)
      expect(text.split('ValidatingAdmissionPolicy').length).toBeGreaterThan(done)
    }
    expect((await session.exportFile('sarif', signal)).text).toMatch(
      /"toolExecutionNotifications": \[\s*{\s*"level": "warning"/,
    )
  },
  120_000,
)

it('names an object and a policy that time out, and keeps the other results', async () => {
  // Each binding uses up the cost limit of an expression, which takes minutes in total.
  const validations = [{ expression: `${'[1,2,3,4,5,6,7,8].all(a,'.repeat(8)}true${')'.repeat(8)}` }]
  const endless = {
    ...policy,
    metadata: { name: 'endless' },
    spec: { ...(policy.spec as object), validations },
  }
  const labels = { size: 'large' }
  const bindings = Array.from({ length: 1000 }, (_, index) => ({
    ...binding,
    metadata: { name: `endless-${index}` },
    spec: {
      policyName: 'endless',
      validationActions: ['Deny'],
      matchResources: { objectSelector: { matchLabels: labels } },
    },
  }))
  const large = { ...configMap, metadata: { name: 'large', namespace: 'a', labels } }
  const objects = [policy, binding, endless, ...bindings, namespace, configMap, large, configMap]
  const session = await runAudit(objects, { clock: systemClock, batchTimeoutMs: 1000 })
  expect(session.view()).toMatchObject({
    state: 'done',
    done: 2,
    gaps: [{ message: 'Could not check ConfigMap a/large. Timed out after 1 s while evaluating endless.' }],
  })
  expect(await session.findings()).toHaveLength(2)
}, 120_000)

const forResources = (...resources: readonly string[]): KubeObject => ({
  ...policy,
  spec: {
    matchConstraints: {
      resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources }],
    },
    validations: [{ expression: 'false' }],
  },
})

it.each([
  [{}, ['ConfigMap', 'Secret']],
  [{ isBackground: true }, ['ConfigMap']],
] as const)('lists Secrets only if the user started the audit: %o', async (request, kinds) => {
  const objects = [
    forResources('configmaps', 'secrets'),
    binding,
    namespace,
    configMap,
    { ...configMap, kind: 'Secret' },
  ]
  const session = await runAudit(objects, { request, clock: systemClock })
  expect((await session.findings()).map(({ object }) => object.kind)).toEqual(kinds)
  expect(session.getCaveats().gaps).toHaveLength(2 - kinds.length)
})

it('evaluates nothing in the background of a large cluster', async () => {
  const objects = [policy, binding, namespace, ...Array(10_001).fill(configMap)]
  const session = await runAudit(objects, { request: { isBackground: true }, clock: systemClock })
  expect(session.view()).toMatchObject({ state: 'failed', done: 0, error: { reason: 'LimitExceeded' } })
})

it('reports the strictest Pod Security mode of each level that a Pod violates', async () => {
  const modes = { enforce: 'baseline', warn: 'restricted', audit: 'restricted' }
  const labels = Object.fromEntries(
    Object.entries(modes).map(([mode, level]) => [`pod-security.kubernetes.io/${mode}`, level]),
  )
  const pod = (name: string, hostPID: boolean) => ({
    ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: 'a' } },
    spec: { hostPID, containers: [{ name: 'app' }] },
  })
  const objects = [{ ...namespace, metadata: { name: 'a', labels } }, pod('host', true), pod('plain', false)]
  const session = await runAudit(objects, { request: { includesPodSecurity: true }, clock: systemClock })
  expect(
    (await session.findings()).map(({ object, effect, policy }) => `${object.name} ${effect} ${policy}`),
  ).toEqual([
    'host denied baseline:latest',
    'host warned restricted:latest',
    'plain warned restricted:latest',
  ])
  expect(session.view()).toMatchObject({
    policies: 2,
    checked: ['baseline:latest', 'restricted:latest'].map(policy => ({ policy, namespaces: ['a'] })),
  })
})

it('reads no Secret parameter in the background, and lists nothing for an unbound policy', async () => {
  const withSecret = {
    ...policy,
    spec: { ...Object(policy.spec), paramKind: { apiVersion: 'v1', kind: 'Secret' } },
  }
  const paramRef = { name: 'x', namespace: 'a', parameterNotFoundAction: 'Deny' }
  const unbound = { ...forResources('*'), metadata: { name: 'unbound' } }
  const objects = [
    withSecret,
    unbound,
    { ...binding, spec: { ...Object(binding.spec), paramRef } },
    namespace,
    configMap,
    { ...configMap, kind: 'Secret' },
  ]
  const session = await runAudit(objects, { request: { isBackground: true }, clock: systemClock })
  expect(await session.findings()).toMatchObject([
    { effect: 'unknown', message: expect.stringContaining('Secret parameters') },
  ])
  expect(session.view().done).toBe(1)
})
