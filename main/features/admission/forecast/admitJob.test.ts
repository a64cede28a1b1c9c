import { describe, expect, it } from 'vitest'
import type { AdmissionAnswer } from '#main/cluster/forecast/index.ts'
import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { type ObjectChange, Overlay } from '#shared/overlay/index.ts'
import { forbiddenList } from '#test/support/admission/cluster.ts'
import { createObject, pod } from '#test/support/admission/engines.ts'
import {
  createClusterState,
  mutatingBinding,
  mutatingPolicy,
  namespaceNamed,
  resourceInfo,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { createDeployment, createLimitRange, enforce, writeRule } from '#test/support/admission/workloads.ts'
import { createModel } from '#test/support/clusterModel.ts'
import { withField } from '#test/support/forecast/edits.ts'
import { runAdmitJob } from './admitJob.ts'
import type { WorkerQuestion } from './messages.ts'

interface Scenario extends Partial<WorkerQuestion> {
  readonly changes?: readonly ObjectChange[]
  readonly forbidden?: readonly string[]
}

const served = [
  ...createModel([]).sources.servedApis.resources,
  resourceInfo('kyverno.io/v1', 'clusterpolicies', 'ClusterPolicy'),
]
const web = createDeployment()
const created = (after: KubeObject): ObjectChange => ({ before: null, after })
const deleted = (before: KubeObject): ObjectChange => ({ before, after: null })

function admit(
  objects: readonly KubeObject[],
  { changes = [], forbidden = [], ...question }: Scenario = {},
): AdmissionAnswer {
  const lists = Object.fromEntries(forbidden.map(kind => [kind, forbiddenList]))
  const cluster = createClusterState({ objects: [namespaceNamed('shop'), ...objects], served, lists })
  const questions: WorkerQuestion[] = [
    { type: 'pod', side: 'after', workload: web, sample: null, ...question },
  ]
  const { answers } = runAdmitJob(
    { type: 'admit', questions, minor: 36, now: 0, isClusterWide: true },
    { ...cluster, webhookResponse: () => ({ type: 'responded', allowed: true }) },
    new Overlay(changes),
    { policyCache: new PolicyCache() },
  )
  return answers[0]?.answer as AdmissionAnswer
}

const allowed = { denial: null, gaps: [] }
const needsLimits = enforce('limits', 'pods', 'object.spec.containers.all(c, has(c.resources.limits))')
const limits = { resources: { limits: { cpu: '1' } } }

describe('the next Pod', () => {
  it('is denied only on the side that lacks its ServiceAccount', () => {
    const account = createObject('v1', 'ServiceAccount', 'robot', {}, { namespace: 'shop' })
    const scenario = {
      workload: createDeployment({ spec: { serviceAccountName: 'robot' } }),
      changes: [deleted(account)],
    }
    expect(admit([account], { ...scenario, side: 'before' })).toMatchObject(allowed)
    expect(admit([account], scenario).deniedBy).toMatchObject({
      kind: 'ServiceAccount',
      name: 'robot',
      ref: null,
    })
  })

  it('has the default ServiceAccount of a new namespace', () => {
    const workload = createDeployment({ namespace: 'new' })
    expect(admit([], { workload, changes: [created(namespaceNamed('new'))] })).toMatchObject(allowed)
  })

  it('stays denied by a LimitRange if cluster-scoped kinds are forbidden', () => {
    const workload = createDeployment({ container: { resources: { requests: { cpu: '2' } } } })
    const forbidden = [
      'Namespace',
      'PriorityClass',
      'MutatingWebhookConfiguration',
      'ValidatingAdmissionPolicy',
    ]
    const answer = admit([createLimitRange('shop', { default: { cpu: '1' } })], { workload, forbidden })
    expect(answer.denial).toContain('must be less than or equal to cpu limit')
    expect(answer.deniedBy?.kind).toBe('LimitRange')
    expect(answer.gaps).not.toEqual([])
  })

  it.each(['LimitRange', 'MutatingWebhookConfiguration'])(
    'is unknown if a forbidden %s could avert the denial',
    kind => {
      expect(admit(needsLimits).deniedBy?.name).toBe('limits')
      expect(admit(needsLimits, { forbidden: [kind] })).toMatchObject({
        denial: null,
        gaps: expect.arrayContaining([expect.stringContaining('may be denied')]),
      })
    },
  )

  it('needs the Job of a CronJob', () => {
    const template = { spec: { containers: [{ name: 'app', image: 'app:1' }], restartPolicy: 'Never' } }
    const workload = {
      ...web,
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      spec: { schedule: '@daily', jobTemplate: { spec: { template } } },
    }
    expect(admit([], { workload })).toMatchObject(allowed)
    const policies = enforce('jobs', 'jobs', '!request.userInfo.username.endsWith(":cronjob-controller")')
    expect(admit(policies, { workload }).deniedBy?.name).toBe('jobs')
  })

  it('requires the webhooks that fail closed, and assumes that they are available', () => {
    const hook = {
      rules: [writeRule('pods', 'replicasets')],
      clientConfig: { service: { namespace: 'shop', name: 'absent' } },
    }
    const configuration = webhooks(
      'Validating',
      'check',
      { ...hook, name: 'closed' },
      { ...hook, failurePolicy: 'Ignore' },
      {},
    )
    expect(admit([configuration])).toMatchObject({
      ...allowed,
      webhooks: [{ name: 'closed', isCertain: true }],
    })
  })

  it('is denied by a Kyverno policy whose webhook rules do not exist yet', () => {
    const validate = { failureAction: 'Enforce', pattern: { metadata: { labels: { team: '?*' } } } }
    const rules = [{ name: 'team', match: { any: [{ resources: { kinds: ['Pod'] } }] }, validate }]
    const changes = [created(createObject('kyverno.io/v1', 'ClusterPolicy', 'team', { spec: { rules } }))]
    const installation = [
      webhooks('Validating', 'kyverno-resource-validating-webhook-cfg'),
      createObject('v1', 'ConfigMap', 'kyverno', { data: {} }, { namespace: 'kyverno' }),
    ]
    expect(admit(installation, { changes })).toMatchObject({
      gaps: [],
      deniedBy: { kind: 'ClusterPolicy', name: 'team' },
    })
  })
})

describe('a mutating webhook', () => {
  const injector = {
    ...webhooks('Mutating', 'mesh', { name: 'mesh', rules: [writeRule('pods')] }),
    metadata: { name: 'mesh', creationTimestamp: '2026-01-02T00:00:00Z' },
  }
  const app = { name: 'app', image: 'app:1' }
  const sidecar = { name: 'mesh', image: 'mesh:1' }
  const createSample = (containers: readonly object[], metadata: object = {}): KubeObject =>
    pod({ creationTimestamp: '2026-01-03T00:00:00Z', ...metadata }, { containers, nodeName: 'node-1' })
  const getNames = (answer: AdmissionAnswer): readonly string[] =>
    listAt(answer.pod, 'spec', 'containers').map(item => textAt(item, 'name'))

  it('adds what the sample shows', () => {
    const answer = admit([injector, ...needsLimits], {
      sample: createSample([
        { ...app, ...limits },
        { ...sidecar, ...limits },
      ]),
    })
    expect(answer).toMatchObject({ ...allowed, unknownMutators: [] })
    expect(getNames(answer)).toEqual(['app', 'mesh'])
    expect(at(answer.pod, 'spec', 'nodeName')).toBeUndefined()
  })

  it.each([
    ['checksum/proxy-config', ['app', 'mesh']],
    ['example.com/haproxy-version', ['app', 'mesh']],
    ['sidecar.istio.io/inject', ['app']],
  ])('after a new annotation %s, expects %j', (key, names) => {
    const workload = withField(web, ['spec', 'template', 'metadata', 'annotations'], { [key]: 'false' })
    const changes = [{ before: web, after: workload }]
    expect(getNames(admit([injector], { workload, changes, sample: createSample([app, sidecar]) }))).toEqual(
      names,
    )
  })

  it('does not avert a denial if the sample shows no change', () => {
    expect(admit([injector, ...needsLimits], { sample: createSample([app]) }).deniedBy?.name).toBe('limits')
  })

  it.each([
    ['no sample', null],
    ['an older sample', createSample([app], { creationTimestamp: '2026-01-01T00:00:00Z' })],
  ])('may avert a denial with %s', (_, sample) => {
    expect(admit([injector, ...needsLimits], { sample })).toMatchObject({
      denial: null,
      unknownMutators: ['mesh'],
      gaps: [expect.stringContaining('Depending on mesh')],
    })
  })

  it('does not restore what the plan removes from the template', () => {
    const changes = [{ before: createDeployment({ container: limits }), after: web }]
    expect(
      admit([injector, ...needsLimits], { changes, sample: createSample([{ ...app, ...limits }]) }).deniedBy
        ?.name,
    ).toBe('limits')
  })

  it('does not restore the defaults of a deleted LimitRange', () => {
    const annotations = {
      'kubernetes.io/limit-ranger': 'LimitRanger plugin set: cpu limit for container app',
    }
    expect(
      admit([injector, ...needsLimits], { sample: createSample([{ ...app, ...limits }], { annotations }) })
        .deniedBy?.name,
    ).toBe('limits')
  })

  it('does not restore a container of an older template', () => {
    const managedFields = [{ fieldsV1: { 'f:spec': { 'f:containers': { 'k:{"name":"mesh"}': {} } } } }]
    expect(getNames(admit([injector], { sample: createSample([app, sidecar], { managedFields }) }))).toEqual([
      'app',
    ])
  })

  it('adds nothing after its deletion, even if another webhook remains', () => {
    const other = webhooks('Mutating', 'other', { rules: [writeRule('pods')] })
    expect(
      getNames(
        admit([injector, other], { changes: [deleted(injector)], sample: createSample([app, sidecar]) }),
      ),
    ).toEqual(['app'])
  })

  it('may rewrite a new image as it rewrote the old one', () => {
    const objects = [
      injector,
      ...enforce('mirror', 'pods', 'object.spec.containers[0].image.startsWith("mirror/")'),
    ]
    const sample = createSample([{ ...app, image: 'mirror/app:1' }])
    const workload = createDeployment({ container: { image: 'app:2' } })
    expect(admit(objects, { sample })).toMatchObject(allowed)
    expect(admit(objects, { sample, workload, changes: [{ before: web, after: workload }] })).toMatchObject({
      denial: null,
      unknownMutators: ['mesh'],
    })
  })

  it('may change ReplicaSets unless a Pod was created through it', () => {
    const objects = [webhooks('Mutating', 'pin', { rules: [writeRule('replicasets')] })]
    const sample = createSample([app])
    expect(admit([], { sample, changes: objects.map(created) }).replicaSetMutator).toMatchObject({
      object: { name: 'pin' },
      isCertain: false,
    })
    expect(admit(objects, { sample }).replicaSetMutator).toBeNull()
  })
})

it.each([
  [['replicasets'], true],
  [['replicasets', 'deployments'], false],
])('reports a policy that changes the template of %j', (resources, isCertain) => {
  const patch = '[JSONPatch{op: "add", path: "/spec/template/metadata/labels/a", value: "b"}]'
  const objects = [
    mutatingPolicy('label', patch, { matchConstraints: { resourceRules: [writeRule(...resources)] } }),
    mutatingBinding('label'),
  ]
  expect(admit(objects).replicaSetMutator).toMatchObject({ object: { name: 'label' }, isCertain })
})

describe('the next deploy', () => {
  it('comes from Flux or an ordinary user', () => {
    const expression =
      '!request.userInfo.groups.exists(g, g in ["system:masters", "system:serviceaccounts:flux-system"])'
    const objects = enforce('frozen', 'deployments', 'object.spec == oldObject.spec', {
      matchConditions: [{ name: 'exempt', expression }],
    })
    const workload = createDeployment({
      metadata: { labels: { 'kustomize.toolkit.fluxcd.io/name': 'apps' } },
    })
    expect(admit(objects, { type: 'deploy' }).deniedBy?.name).toBe('frozen')
    expect(admit(objects, { type: 'deploy', workload })).toMatchObject(allowed)
  })

  it('is unknown if a policy allows only certain users', () => {
    const objects = enforce('ci', 'deployments', 'request.userInfo.username == "ci"')
    expect(admit(objects, { type: 'deploy' })).toMatchObject({
      denial: null,
      gaps: [expect.stringContaining('who makes the request')],
    })
  })
})
