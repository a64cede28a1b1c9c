import { expect, it } from 'vitest'
import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import type { KubeObject, ObjectListState, ResourceInfo } from '#shared/kube/index.ts'
import { Overlay } from '#shared/overlay/index.ts'
import { Auditor } from './auditor.ts'
import { overlayCluster } from './clusterState.ts'
import { compareFindings } from './compare.ts'
import { type AuditReport, formatAuditCsv, formatAuditJson, formatAuditSarif } from './export.ts'
import { getAuditResources } from './scope.ts'
import { AuditCounter } from './tally.ts'
import type { AuditFinding } from './types.ts'

const admissionGroup = 'admissionregistration.k8s.io'
const resourceInfo = (
  resource: string,
  kind: string,
  overrides: Partial<ResourceInfo> = {},
): ResourceInfo => ({
  group: 'apps',
  version: 'v1',
  resource,
  kind,
  singular: '',
  shortNames: [],
  categories: [],
  namespaced: true,
  verbs: ['list'],
  preferred: true,
  subresources: [],
  ...overrides,
})
const deployments = resourceInfo('deployments', 'Deployment')
const deployment = (name: string, replicas: number): KubeObject => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, namespace: 'a' },
  spec: { replicas },
})
const policy = (name: string, expression: string, operations = ['CREATE']): KubeObject => ({
  apiVersion: `${admissionGroup}/v1`,
  kind: 'ValidatingAdmissionPolicy',
  metadata: { name },
  spec: {
    matchConstraints: {
      resourceRules: [{ apiGroups: ['apps'], apiVersions: ['v1'], operations, resources: ['deployments'] }],
    },
    validations: [{ expression, message: `${name} is violated` }],
  },
})
const binding = (name: string, actions: readonly string[]): KubeObject => ({
  apiVersion: `${admissionGroup}/v1`,
  kind: 'ValidatingAdmissionPolicyBinding',
  metadata: { name },
  spec: { policyName: name, validationActions: actions },
})

function createCluster(
  objects: readonly KubeObject[],
  resources: readonly ResourceInfo[] = [deployments],
): ClusterState {
  const cache = new Map<string, ObjectListState>()
  return {
    minor: 36,
    now: 0,
    servedApis: { resources, failedGroups: new Set() },
    objects: ({ kind }) => {
      const result = cache.get(kind) ?? {
        state: 'known' as const,
        staleSince: null,
        items: [...objects, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'a' } }].filter(
          object => object.kind === kind,
        ),
      }
      cache.set(kind, result)
      return result
    },
    schema: () => ({ state: 'none' }),
    authorize: () => undefined,
    webhookResponse: () => null,
  }
}

const options = {
  policyCache: new PolicyCache(),
  user: { username: 'u', groups: [] },
  webhooks: new Set<string>(),
}
const audit = (cluster: ClusterState, object: KubeObject) =>
  new Auditor(cluster, options).audit(object, deployments)

it.each([
  [['Deny'], 'denied'],
  [['Warn', 'Audit'], 'warned'],
  [['Audit'], 'audited'],
] as const)('maps validationActions %j to the effect %j', (actions, effect) => {
  const cluster = createCluster([
    policy('max-replicas', 'object.spec.replicas < 3'),
    binding('max-replicas', actions),
  ])
  expect(audit(cluster, deployment('x', 2)).findings).toEqual([])
  expect(audit(cluster, deployment('x', 3))).toMatchObject({
    evaluations: 1,
    findings: [
      {
        policy: 'max-replicas',
        binding: 'max-replicas',
        effect,
        message: 'max-replicas is violated',
        object: { namespace: 'a', name: 'x' },
      },
    ],
  })
})

it('evaluates update-only policies with a no-op UPDATE', () => {
  const cluster = createCluster([
    policy('on-update', 'object == oldObject && request.operation == "UPDATE"', ['UPDATE']),
    binding('on-update', ['Deny']),
    policy('on-create', 'oldObject == null'),
    binding('on-create', ['Deny']),
    policy('on-delete', 'false', ['DELETE']),
    binding('on-delete', ['Deny']),
  ])
  expect(audit(cluster, deployment('x', 1))).toEqual({
    evaluations: 2,
    findings: [],
    coverage: [
      expect.objectContaining({ policy: 'on-create', operation: 'CREATE' }),
      expect.objectContaining({ policy: 'on-update', operation: 'UPDATE' }),
    ],
  })
})

it('reports an evaluation error as denied with Fail and as an error with Ignore', () => {
  const broken = policy('broken', 'object.spec.missing == 1')
  const ignored = { ...broken, spec: { ...(broken.spec as object), failurePolicy: 'Ignore' } }
  for (const [object, effect] of [
    [broken, 'denied'],
    [ignored, 'error'],
  ] as const)
    expect(
      audit(createCluster([object, binding('broken', ['Deny'])]), deployment('x', 1)).findings,
    ).toMatchObject([{ effect, message: expect.stringContaining('no such key: missing') }])
})

const withDraft = (cluster: ClusterState, draft: readonly KubeObject[]): ClusterState =>
  overlayCluster(cluster, new Overlay(draft.map(after => ({ before: null, after }))))

it('replaces existing objects with draft objects of the same name and adds new ones', () => {
  const cluster = createCluster([policy('max-replicas', 'true'), binding('max-replicas', ['Deny'])])
  const draftCluster = withDraft(cluster, [
    policy('max-replicas', 'false'),
    policy('new-policy', 'false'),
    binding('new-policy', ['Warn']),
  ])
  const before = audit(cluster, deployment('x', 1)).findings
  const after = audit(draftCluster, deployment('x', 1)).findings
  expect(
    compareFindings(before, after).map(({ policy: name, effect, change }) => [name, effect, change]),
  ).toEqual([
    ['max-replicas', 'denied', 'new'],
    ['new-policy', 'warned', 'new'],
  ])
  expect(compareFindings(after, before).map(({ change }) => change)).toEqual(['gone', 'gone'])
  expect(compareFindings(after, after).map(({ change }) => change)).toEqual(['same', 'same'])
})

it("reports the objects for which a draft's webhooks would be called", () => {
  const webhookConfiguration = (name: string): KubeObject => ({
    apiVersion: `${admissionGroup}/v1`,
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name },
    webhooks: [
      {
        name: `${name}.example.com`,
        rules: [
          { apiGroups: ['apps'], apiVersions: ['*'], operations: ['CREATE'], resources: ['deployments'] },
        ],
        objectSelector: { matchLabels: { a: 'b' } },
      },
    ],
  })
  const cluster = withDraft(createCluster([webhookConfiguration('other')]), [webhookConfiguration('draft')])
  const auditor = new Auditor(cluster, { ...options, webhooks: new Set(['draft']) })
  const labeled = { ...deployment('x', 1), metadata: { name: 'x', namespace: 'a', labels: { a: 'b' } } }
  expect(auditor.audit(labeled, deployments).findings).toMatchObject([
    { policy: 'draft', webhook: 'draft.example.com', effect: 'called' },
  ])
  expect(auditor.audit(deployment('y', 1), deployments).findings).toEqual([])
})

it('audits one version of each matched resource and skips high-churn resources', () => {
  const deploymentPolicy = policy('all', 'true')
  const wildcardPolicy = {
    ...deploymentPolicy,
    spec: {
      matchConstraints: {
        resourceRules: [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*'] }],
      },
    },
  }
  const resources = [
    resourceInfo('deployments', 'Deployment', { version: 'v1beta1', preferred: false }),
    deployments,
    resourceInfo('events', 'Event', { group: '' }),
    resourceInfo('reviews', 'Review', { verbs: ['create'] }),
    resourceInfo('pods', 'Pod', { group: '' }),
  ]
  const auditedResources = (cluster: ClusterState) =>
    getAuditResources(cluster, new Set()).map(resource => `${resource.version} ${resource.resource}`)
  expect(auditedResources(createCluster([deploymentPolicy], resources))).toEqual(['v1 deployments'])
  expect(auditedResources(createCluster([wildcardPolicy], resources))).toEqual(['v1 deployments', 'v1 pods'])
})

const finding = (overrides: Partial<AuditFinding> = {}): AuditFinding => ({
  kind: 'ValidatingAdmissionPolicy',
  policy: 'p',
  binding: 'b',
  effect: 'denied',
  message: 'not allowed',
  object: { apiVersion: 'v1', kind: 'Pod', namespace: 'a', name: 'x' },
  ...overrides,
})

it('groups similar findings with their namespaces and examples', () => {
  const tally = new AuditCounter()
  const object = (namespace: string) => ({ apiVersion: 'v1', kind: 'Pod', namespace, name: 'x' })
  tally.add([finding(), finding({ object: object('b') }), finding({ object: object('b') })], 3, 6)
  tally.add([finding({ message: 'other', effect: 'warned' })], 1, 2)
  expect(tally.totals).toEqual({
    objects: 4,
    evaluations: 8,
    findings: 4,
    omitted: 0,
    ungrouped: 0,
    byEffect: { denied: 3, warned: 1 },
    byChange: {},
    newByEffect: {},
  })
  expect(tally.groups(1)).toMatchObject({
    omittedGroupCount: 1,
    groups: [
      {
        count: 3,
        namespaces: [
          { namespace: 'b', count: 2 },
          { namespace: 'a', count: 1 },
        ],
        examples: [{}, {}, {}],
      },
    ],
  })
})

const createReport = (...findings: readonly AuditFinding[]): AuditReport => ({
  findings,
  totals: new AuditCounter().totals,
  gaps: [],
  assumptions: [],
})

it('appends gaps after the findings in CSV', () => {
  const text = formatAuditCsv({
    ...createReport(finding({ message: 'not allowed' })),
    gaps: ['Cannot list pods.'],
  })
  expect(text.split('\r\n').slice(1)).toEqual([
    ',denied,ValidatingAdmissionPolicy,p,b,,,not allowed,,v1,Pod,a,x',
    ',incomplete,,,,,,Cannot list pods.,,,,,',
    '',
  ])
})

it('quotes CSV cells and escapes formulas', () => {
  const text = formatAuditCsv(createReport(finding({ message: '=1+1, "quoted"\nsecond line' })))
  expect(text).toBe(
    'change,effect,kind,policy,binding,param,webhook,message,field,apiVersion,objectKind,namespace,name\r\n' +
      `,denied,ValidatingAdmissionPolicy,p,b,,,"'=1+1, ""quoted""\nsecond line",,v1,Pod,a,x\r\n`,
  )
})

it.each(['=1', '+1', '-1', '@a', '＝1', '＋1', '－1', '＠a', '\t=1', '\r=1', '\n=1'])(
  'escapes a CSV cell that starts like a formula: %j',
  message =>
    expect(formatAuditCsv(createReport(finding({ message })))).toMatch(
      /denied,ValidatingAdmissionPolicy,p,b,,,"?'/,
    ),
)

it('counts findings beyond the limits and reports the truncation in JSON and SARIF', () => {
  const tally = new AuditCounter({ findings: 2, groups: 1 })
  const findings = ['a', 'b', 'b', 'a'].map(message => finding({ message }))
  tally.add(findings, 4, 4)
  expect(tally.totals).toMatchObject({ findings: 4, omitted: 2, ungrouped: 2 })
  expect(tally.groups(9)).toMatchObject({ omittedGroupCount: 0, groups: [{ count: 2 }] })
  const report = {
    findings: tally.findings,
    totals: tally.totals,
    gaps: ['Cannot list pods.'],
    assumptions: ['Assumes an admin user.'],
  }
  const truncationNote = 'Exports include only the first 2 findings. 2 more are counted but not listed.'
  expect(JSON.parse(formatAuditJson(report))).toMatchObject({
    gaps: ['Cannot list pods.', truncationNote],
    assumptions: ['Assumes an admin user.'],
  })
  expect(JSON.parse(formatAuditSarif(report, '1.0')).runs[0].invocations).toEqual([
    {
      executionSuccessful: true,
      toolExecutionNotifications: [
        { level: 'warning', message: { text: 'Cannot list pods.' } },
        { level: 'warning', message: { text: truncationNote } },
        { level: 'note', message: { text: 'Assumes an admin user.' } },
      ],
    },
  ])
})

it('includes a version in JSON, and rules and levels in SARIF', () => {
  const findings = [finding(), finding({ policy: 'q', effect: 'warned', change: 'new' }), finding()]
  const tally = new AuditCounter()
  tally.add(findings, 1, 1)
  const report = { findings, totals: tally.totals, gaps: [], assumptions: [] }
  expect(JSON.parse(formatAuditJson(report))).toMatchObject({ version: 1, totals: { findings: 3 } })
  expect(JSON.parse(formatAuditSarif(report, '1.0'))).toMatchObject({
    version: '2.1.0',
    runs: [
      {
        invocations: [{ executionSuccessful: true, toolExecutionNotifications: [] }],
        tool: {
          driver: { rules: [{ id: 'ValidatingAdmissionPolicy/p' }, { id: 'ValidatingAdmissionPolicy/q' }] },
        },
        results: [
          {
            ruleIndex: 0,
            level: 'error',
            locations: [{ logicalLocations: [{ fullyQualifiedName: 'v1/Pod/a/x' }] }],
          },
          { ruleIndex: 1, level: 'warning', baselineState: 'new' },
          { ruleIndex: 0 },
        ],
      },
    ],
  })
})

const withSpec = (object: KubeObject, spec: object): KubeObject => ({
  ...object,
  spec: { ...(object.spec as object), ...spec },
})

function auditWithOneAuditor(policies: readonly KubeObject[], objects: readonly KubeObject[]) {
  const bindings = policies.map(({ metadata }) => binding(metadata.name, ['Warn']))
  const auditor = new Auditor(createCluster([...policies, ...bindings]), options)
  return objects
    .flatMap(object => auditor.audit(object, deployments).findings)
    .map(({ policy, object, effect }) => `${policy} ${object.name} ${effect}`)
}

it('matches each object by its own name and labels', () => {
  const rule = {
    apiGroups: ['apps'],
    apiVersions: ['v1'],
    operations: ['CREATE'],
    resources: ['deployments'],
  }
  const policies = [
    withSpec(policy('labels', 'false'), {
      matchConstraints: { resourceRules: [rule], objectSelector: { matchLabels: { tier: '' } } },
    }),
    withSpec(policy('names', 'false'), {
      matchConstraints: {
        resourceRules: [rule],
        excludeResourceRules: [{ ...rule, resourceNames: ['x', 'z'] }],
      },
    }),
  ]
  const labeled = { ...deployment('z', 1), metadata: { name: 'z', namespace: 'a', labels: { tier: '' } } }
  expect(auditWithOneAuditor(policies, [deployment('x', 1), deployment('y', 1), labeled])).toEqual([
    'names y warned',
    'labels z warned',
  ])
})

it('does not reuse the result of an expression whose variables differ', () => {
  const limit = (name: string, expression: string) =>
    withSpec(policy(name, 'object.spec.replicas <= variables.max'), {
      variables: [{ name: 'max', expression }],
    })
  expect(auditWithOneAuditor([limit('a', '5'), limit('b', '1')], [deployment('x', 3)])).toEqual([
    'b x warned',
  ])
})

it('counts a reused result against the cost budget', () => {
  const validations = (count: number) =>
    Array(count).fill({ expression: '!object.spec.text.contains(object.spec.part)' })
  const policies = [1, 11, 12].map(count =>
    withSpec(policy(`p${count}`, ''), { validations: validations(count) }),
  )
  // Each validation costs 900,007.
  const object = withSpec(deployment('x', 1), { text: 'a'.repeat(90_000), part: 'b'.repeat(1000) })
  expect(auditWithOneAuditor(policies, [object])).toEqual(['p12 x warned'])
})

it('reports an audit annotation that fails as a denial', () => {
  const auditAnnotations = [{ key: 'team', valueExpression: 'string(object.metadata.labels.team)' }]
  expect(
    auditWithOneAuditor([withSpec(policy('p', 'true'), { auditAnnotations })], [deployment('x', 1)]),
  ).toEqual(['p x denied'])
})

it('has no result for a policy with an unknown field', () => {
  const newer = withSpec(policy('p', 'true'), { validations: [{ expression: 'true', when: 'false' }] })
  expect(auditWithOneAuditor([newer], [deployment('x', 1)])).toEqual(['p x unknown'])
})
