/** The impact of planned changes, on a real API server. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Impact, Operation, Plan } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { warmCli } from '../support/warmCli.ts'
import { eventually } from './operationsEngine.ts'
import { serverSideApply, startWriteHarness, type WriteHarness } from './writesEngine.ts'

const runCli = warmCli()
let cluster: Cluster
let app: WriteHarness
const signal = new AbortController().signal
const admissionGroup = 'admissionregistration.k8s.io'
const admissionObject = (kind: string, name: string, rest: object) => ({
  apiVersion: `${admissionGroup}/v1`,
  kind,
  metadata: { name },
  ...rest,
})
const rule = {
  apiGroups: ['apps'],
  apiVersions: ['v1'],
  operations: ['CREATE', 'UPDATE'],
  resources: ['deployments'],
}
const namespaceSelector = { matchLabels: { guarded: 'yes' } }
const policy = (name: string, expression: string, spec: object = {}) =>
  admissionObject('ValidatingAdmissionPolicy', name, {
    spec: { matchConstraints: { resourceRules: [rule] }, validations: [{ expression }], ...spec },
  })
const binding = (name: string, action: string, spec: object = {}) =>
  admissionObject('ValidatingAdmissionPolicyBinding', name, {
    spec: { policyName: name, validationActions: [action], matchResources: { namespaceSelector }, ...spec },
  })
const webhook = (overrides: object = {}) =>
  admissionObject('ValidatingWebhookConfiguration', 'hook', {
    webhooks: [
      {
        name: 'hook.example.com',
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
        failurePolicy: 'Ignore',
        clientConfig: { service: { namespace: 'one', name: 'absent' } },
        rules: [rule],
        namespaceSelector,
        ...overrides,
      },
    ],
  })
const configMap = (name: string, max: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'one' },
  data: { max },
})
const podSpec = { containers: [{ name: 'app', image: 'app:1' }] }
const deployment = (namespace: string, name: string, replicas: number) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { namespace, name },
  spec: {
    replicas,
    paused: true,
    selector: { matchLabels: { name } },
    template: { metadata: { labels: { name } }, spec: podSpec },
  },
})
const paramKind = { apiVersion: 'v1', kind: 'ConfigMap' }
const paramRef = { name: 'limits', namespace: 'one', parameterNotFoundAction: 'Deny' }
const limitExpression = 'object.spec.replicas <= int(params.data.max)'
const joinDocuments = (objects: readonly object[]) =>
  objects.map(object => JSON.stringify(object)).join('\n---\n')

beforeAll(async () => {
  cluster = await startCluster()
  await cluster.apply(
    joinDocuments([
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'one', labels: { guarded: 'yes' } } },
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'two' } },
      { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'bare', namespace: 'default' }, spec: podSpec },
      deployment('one', 'small', 1),
      deployment('one', 'large', 4),
      deployment('two', 'huge', 9),
      deployment('default', 'web', 1),
      configMap('limits', '5'),
      policy('limit', limitExpression, { paramKind }),
      binding('limit', 'Deny', { paramRef }),
      webhook(),
    ]),
  )
  app = await startWriteHarness(cluster.kubeconfig)
})
afterAll(async () => {
  await app?.stop()
  await cluster?.stop()
})

async function getImpact(plan: Plan, { engine } = app): Promise<Impact> {
  expect(plan.steps.flatMap(({ problem }) => problem ?? [])).toEqual([])
  const stream = engine.handlers['impact.ofPlan'](
    { plan: plan.id, steps: plan.steps.map(({ index }) => index) },
    () => undefined,
  )
  let latest: Impact | undefined
  try {
    await eventually(
      'the impact is known',
      () => {
        latest = stream.nextValue() ?? latest
        return latest?.state === 'done'
      },
      30_000,
    )
  } finally {
    stream.close()
  }
  return latest as Impact
}
const getApplyImpact = async (...objects: readonly object[]) =>
  getImpact(await app.plan(joinDocuments(objects), { method: serverSideApply(true) }))
const getOperationImpact = async (operation: Operation, target: ObjectRef) =>
  getImpact(
    await app.engine.handlers['operations.plan'](
      { context: app.context, targets: [target], operation },
      signal,
    ),
  )
const ref = (apiGroup: string, resource: string, name: string, namespace = ''): ObjectRef => ({
  resource: { group: apiGroup, version: 'v1', resource },
  namespace,
  name,
})
const deleteOperation = { type: 'delete', propagation: null, grace: -1, preconditions: 'none' } as const
const getLabelImpact = (name: string, key: string, value: string | null) =>
  getOperationImpact({ type: 'labels', changes: { [key]: value } }, ref('', 'namespaces', name))
const headlines = ({ effects }: Impact) => effects.map(({ headline }) => headline)

it('evaluates a Pod rule on the next Pod of a workload that has no Pods', async () => {
  const matchConstraints = { resourceRules: [{ ...rule, apiGroups: [''], resources: ['pods'] }] }
  const create = ['create', 'cronjob', 'nightly', '-n', 'one', '--image=busybox', '--schedule=0 3 1 1 *']
  expect((await cluster.kubectl(create)).code).toBe(0)
  try {
    const noBusybox = policy('pods', "object.spec.containers[0].image != 'busybox'", { matchConstraints })
    const impact = await getApplyImpact(noBusybox, binding('pods', 'Deny'))
    expect(impact.gaps).toEqual([])
    expect(headlines(impact)).toContain('Would deny new Pods of 1 existing CronJob')
  } finally {
    await cluster.kubectl(['delete', 'cronjob', 'nightly', '-n', 'one'])
  }
})

it('shows that a policy with a misspelled field denies every matched object', async () => {
  const impact = await getApplyImpact(policy('typo', 'object.spec.replicaz >= 3'), binding('typo', 'Deny'))
  expect(impact.gaps).toEqual([])
  expect(impact.effects[0]).toMatchObject({
    headline: 'Would deny 2 existing Deployments',
    causes: [
      {
        source: 'Policy typo',
        message: expect.stringContaining('no such key: replicaz'),
        examples: [{ ref: { name: 'large' } }, { ref: { name: 'small' } }],
      },
    ],
  })
})

it('evaluates a policy that only fails on UPDATE', async () => {
  const impact = await getApplyImpact(
    policy('frozen', "request.operation == 'CREATE'"),
    binding('frozen', 'Warn'),
  )
  expect(headlines(impact)[0]).toBe('Would warn about 2 existing Deployments')
})

it.each([
  ['UPDATE', 'object.metadata.name != "limits"', ['ConfigMap limits cannot be updated']],
  ['CREATE', 'object.metadata.name != "limits"', []],
  ['UPDATE', 'request.userInfo.username == "ci"', []],
])('reports only certainly denied updates as breaks: %s, %s', async (operation, expression, titles) => {
  const resourceRules = [{ ...rule, apiGroups: [''], resources: ['configmaps'], operations: [operation] }]
  const matchConditions = [{ name: 'exempt', expression: '!("system:masters" in request.userInfo.groups)' }]
  const { breaks, effects } = await getApplyImpact(
    policy('maps', expression, { matchConstraints: { resourceRules }, matchConditions }),
    binding('maps', 'Deny'),
  )
  expect(breaks).toMatchObject(
    titles.map(title => ({ title, when: 'later', origin: { object: { name: 'maps' } } })),
  )
  expect(effects.filter(({ id }) => id === 'denied').map(({ section }) => section === 'evidence')).toEqual([
    titles.length > 0,
  ])
})

it('warns if a built-in parameter kind loses its last binding', async () => {
  const { effects } = await getApplyImpact(binding('limit', 'Deny', { policyName: 'other', paramRef }))
  expect(effects).toContainEqual(expect.objectContaining({ id: 'staleParameters', severity: 'warning' }))
  expect(effects).toContainEqual(expect.objectContaining({ id: 'uncovered', section: 'weakens' }))
  expect(JSON.stringify(effects)).not.toContain('Only one binding')
})

it('reports no effect for a reworded message', async () => {
  const reworded = policy('limit', limitExpression, {
    paramKind,
    validations: [{ expression: limitExpression, message: 'Too many.' }],
  })
  expect(await getApplyImpact(reworded)).toMatchObject({ effects: [], gaps: [], checked: 4 })
})

it('lists the policies that use a parameter in its deletion preview', async () => {
  const targets = [ref('', 'configmaps', 'limits', 'one')]
  const preview = await app.engine.handlers['operations.deletionPreview'](
    { context: app.context, targets, propagation: null },
    signal,
  )
  expect(preview.consequences).toMatchObject([{ text: expect.stringContaining('lose a parameter') }])
  expect(JSON.stringify(preview.consequences)).toContain('"name":"limit"')
})

it('evaluates a changed and a deleted parameter', async () => {
  expect(headlines(await getApplyImpact(configMap('limits', '3')))).toEqual([
    'Would deny 1 existing Deployment',
  ])
  const deleted = headlines(await getOperationImpact(deleteOperation, ref('', 'configmaps', 'limits', 'one')))
  expect(deleted).toEqual(
    expect.arrayContaining(['Would deny 2 existing Deployments', 'Would add 1 finding']),
  )
})

it('reports a weakened and a deleted binding', async () => {
  const target = ref(admissionGroup, 'validatingadmissionpolicybindings', 'limit')
  const { id } = await app.engine.handlers['writes.openDraft']({ context: app.context, ref: target }, signal)
  const text = app.getDraft(id).text.replace('- Deny', '- Warn')
  expect(
    headlines(await getImpact(await app.plan(text, { draft: id, method: serverSideApply(true) }))),
  ).toContain('Would no longer be enforced for 2 existing Deployments')
  const deleted = await getOperationImpact(deleteOperation, target)
  expect(headlines(deleted)).toEqual(
    expect.arrayContaining(['Would no longer cover 2 existing Deployments', 'Would add 1 finding']),
  )
})

it('evaluates namespace labels against policies and webhooks', async () => {
  expect(headlines(await getLabelImpact('two', 'guarded', 'yes'))).toEqual([
    'Would deny 1 existing Deployment',
    'Would send 1 existing Deployment to a webhook, whose response is unknown',
  ])
  expect(headlines(await getLabelImpact('one', 'guarded', null))).toEqual(
    expect.arrayContaining([
      'Would no longer cover 2 existing Deployments',
      'Would no longer send 2 existing Deployments to a webhook',
    ]),
  )
})

it('evaluates a new Pod Security level', async () => {
  expect(
    headlines(await getLabelImpact('default', 'pod-security.kubernetes.io/enforce', 'restricted')),
  ).toEqual([
    'Would deny 1 existing Pod',
    'Would deny new Pods of 1 existing Deployment',
    'Would change the Pod Security level of 1 namespace',
  ])
})

it('applies webhook match conditions, and lists what it did not check', async () => {
  const matchConditions = [{ name: 'large', expression: 'object.spec.replicas > 2' }]
  expect(headlines(await getApplyImpact(webhook({ matchConditions })))).toContain(
    'Would no longer send 1 existing Deployment to a webhook',
  )
  const secretsRule = { ...rule, apiGroups: [''], operations: ['CREATE', 'DELETE'], resources: ['secrets'] }
  const impact = await getApplyImpact(webhook({ rules: [rule, secretsRule] }))
  expect(impact.effects.find(({ id }) => id === 'rulesAdded')?.causes[0]?.message).toBe(
    'CREATE secrets, DELETE secrets',
  )
  expect(impact.gaps).toEqual([expect.stringContaining('DELETE'), expect.stringContaining('Secrets')])
})

it('reports a changed failurePolicy', async () => {
  expect(headlines(await getApplyImpact(webhook({ failurePolicy: 'Fail' })))).toEqual([
    expect.stringMatching(/^Would add \d+ finding/),
    'Would change the call settings of 1 webhook',
  ])
})

it('names only a changed timeout, and evaluates no objects for it', async () => {
  const { effects, total } = await getApplyImpact(webhook({ timeoutSeconds: 3 }))
  expect(effects.find(({ id }) => id === 'reconfigured')?.causes).toMatchObject([
    { message: 'Changing timeoutSeconds can affect every matching request.' },
  ])
  expect(total).toBe(0)
})

it('reports a gap when it cannot read the policies', async () => {
  const user = await startWriteHarness(cluster.userKubeconfig('team'))
  try {
    await cluster.kubectl(['create', 'rolebinding', 'team', '-n', 'one', '--clusterrole=edit', '--user=team'])
    const text = joinDocuments([configMap('other', '1')])
    await eventually('the role is granted', async () => (await user.plan(text)).canSend)
    expect((await getImpact(await user.plan(text), user)).gaps).toContainEqual(
      expect.stringContaining('Cannot check whether a policy uses'),
    )
  } finally {
    await user.stop()
  }
})

it('prints the impact on standard error in diff and a dry run, but not with --no-forecast', async () => {
  const cli = (command: string, ...objects: readonly object[]) =>
    runCli([...command.split(' '), '-f', '-', '--force-conflicts', '--kubeconfig', cluster.kubeconfig], {
      home: app.home,
      input: joinDocuments(objects),
    })
  const denyAll = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'deny-all', namespace: 'two' },
    spec: { podSelector: {}, policyTypes: ['Ingress', 'Egress'] },
  }
  const adminBinding = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'RoleBinding',
    metadata: { name: 'carol', namespace: 'two' },
    roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'User', name: 'carol' }],
  }
  // The CLI must load the cluster's policies to detect that this ConfigMap is a parameter.
  const diff = await cli('diff', configMap('limits', '3'))
  expect(diff).toMatchObject({ code: 1, stdout: expect.not.stringContaining('Would') })
  expect(diff.stderr).toContain('danger: Would deny 1 existing Deployment\n  Policy limit: ')
  const dryRun = await cli('apply --dry-run=server', denyAll, adminBinding)
  expect(dryRun).toMatchObject({ code: 0, stdout: expect.not.stringContaining('Would') })
  for (const text of ['DNS', 'Would block traffic on', 'Would grant permissions to 1 subject'])
    expect(dryRun.stderr).toContain(text)
  expect(await cli('diff', configMap('unrelated', '1'))).toMatchObject({ code: 1, stderr: '' })
  expect(await cli('apply --yes --no-forecast', denyAll)).toMatchObject({ code: 0, stderr: '' })
})

it('warns of a lockout in the CLI when the user can read only the changed namespace', async () => {
  const rbacObject = (kind: string, rest: object) => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind,
    metadata: { name: 'owner', namespace: 'two' },
    ...rest,
  })
  const ownerBinding = (name: string) =>
    rbacObject('RoleBinding', {
      roleRef: { kind: 'Role', name: 'owner' },
      subjects: [{ kind: 'User', name }],
    })
  const rules = [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }]
  await cluster.apply(joinDocuments([rbacObject('Role', { rules }), ownerBinding('team')]))
  const kubeconfig = cluster.userKubeconfig('team')
  const canIPatchArgs = ['--kubeconfig', kubeconfig, 'auth', 'can-i', 'patch', 'rolebindings', '-n', 'two']
  await eventually('the role is granted', async () => (await cluster.kubectl(canIPatchArgs)).code === 0)
  const { code, stderr } = await runCli(
    ['diff', '-f', '-', '--force-conflicts', '--kubeconfig', kubeconfig],
    {
      home: app.home,
      input: joinDocuments([ownerBinding('carol')]),
    },
  )
  expect([code, stderr]).toEqual([1, expect.stringContaining('danger: Would lock you out')])
  expect(stderr).toContain('The impact check is incomplete.')
})

it('does not apply a reviewed patch to an object that has changed since', async () => {
  const target = ref('', 'configmaps', 'patched', 'one')
  await cluster.apply(joinDocuments([configMap('patched', '1')]))
  const patch = JSON.stringify([{ op: 'replace', path: '/data/max', value: '2' }])
  const plan = await app.engine.handlers['writes.planPatch'](
    { context: app.context, ref: target, kind: 'ConfigMap', patch },
    signal,
  )
  await cluster.apply(joinDocuments([configMap('patched', '3')]))
  expect((await app.waitForRun(await app.send(plan))).phase).toBe('failed')
  expect((await app.get(target)).data).toEqual({ max: '3' })
})

it.each([
  ['done', 'another field', 'labeled', ['label', 'configmap', 'labeled', 'team=a'], '2'],
  ['failed', 'the tested field', 'edited', ['patch', 'configmap', 'edited', '-p={"data":{"max":"3"}}'], '3'],
])('ends a patch with tests as %s if %s has changed', async (phase, _title, name, command, max) => {
  const target = ref('', 'configmaps', name, 'one')
  await cluster.apply(joinDocuments([configMap(name, '1')]))
  const patch = JSON.stringify([
    { op: 'test', path: '/data/max', value: '1' },
    { op: 'replace', path: '/data/max', value: '2' },
  ])
  const plan = await app.engine.handlers['writes.planPatch'](
    { context: app.context, ref: target, kind: 'ConfigMap', patch },
    signal,
  )
  await cluster.kubectl([...command, '-n', 'one'])
  expect((await app.waitForRun(await app.send(plan))).phase).toBe(phase)
  expect((await app.get(target)).data).toEqual({ max })
})
