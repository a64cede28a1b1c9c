/** Tests Kyverno and Gatekeeper reports, audits and impact previews on a real API server. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Impact, StreamSource, ViolationsView } from '#shared/ipc/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { runCli } from '../support/cli.ts'
import { eventually } from './operationsEngine.ts'
import { serverSideApply, startWriteHarness, type WriteHarness } from './writesEngine.ts'

let cluster: Cluster
let app: WriteHarness
const signal = new AbortController().signal
const toManifest = (objects: readonly object[]): string =>
  objects.map(item => JSON.stringify(item)).join('\n---\n')
const object = (
  apiVersion: string,
  kind: string,
  name: string,
  rest: object = {},
  metadata: object = {},
) => ({ apiVersion, kind, metadata: { name, ...metadata }, ...rest })

function crd(apiVersion: string, kind: string, plural: string, scope = 'Cluster'): object {
  const [group, name] = apiVersion.split('/')
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const spec = {
    group,
    scope,
    names: { kind, plural },
    versions: [{ name, served: true, storage: true, schema }],
  }
  const annotations = { 'api-approved.kubernetes.io': 'unapproved, for tests' }
  return object(
    'apiextensions.k8s.io/v1',
    'CustomResourceDefinition',
    `${plural}.${group}`,
    { spec },
    { annotations },
  )
}

const reportsApi = 'wgpolicyk8s.io/v1alpha2'
const openReportsApi = 'openreports.io/v1alpha1'
const kyvernoApi = 'policies.kyverno.io/v1'
const templatesApi = 'templates.gatekeeper.sh/v1'
const constraintsApi = 'constraints.gatekeeper.sh/v1beta1'
const serviceNames = Array.from({ length: 25 }, (_, index) => `s${index}`)
const report = (apiVersion: string, kind: string, namespace: string | undefined, message: string) =>
  object(
    apiVersion,
    kind,
    'report',
    {
      scope: { apiVersion: 'v1', kind: namespace ? 'Service' : 'Namespace', namespace, name: 'one' },
      results: ['fail', 'pass'].map(result => ({ source: 'scanner', policy: 'scan', result, message })),
    },
    { namespace },
  )
const constraintTemplate = (condition: string) =>
  object(templatesApi, 'ConstraintTemplate', 'owner', {
    spec: {
      crd: { spec: { names: { kind: 'Owner' } } },
      targets: [
        {
          target: 'admission.k8s.gatekeeper.sh',
          rego: `package owner\nviolation[{"msg": "no owner"}] { ${condition} }`,
        },
      ],
    },
  })
const constraint = (namespaces: readonly string[]) =>
  object(constraintsApi, 'Owner', 'owners', {
    spec: { match: { namespaces, kinds: [{ apiGroups: [''], kinds: ['Service'] }] } },
    status: {
      totalViolations: serviceNames.length,
      violations: serviceNames.slice(0, 20).map(name => ({
        group: '',
        version: 'v1',
        kind: 'Service',
        namespace: 'one',
        name,
        message: 'no owner',
        enforcementAction: 'deny',
      })),
    },
  })
const policy = (expression: string) =>
  object(kyvernoApi, 'ValidatingPolicy', 'guard', {
    spec: {
      matchConstraints: {
        namespaceSelector: { matchLabels: { guarded: 'yes' } },
        resourceRules: [
          { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['services'] },
        ],
      },
      validations: [{ expression }],
    },
  })
const exception = object(
  kyvernoApi,
  'PolicyException',
  'skip-s1',
  {
    spec: {
      policyRefs: [{ kind: 'ValidatingPolicy', name: 'guard' }],
      matchConditions: [{ name: 's1', expression: 'object.metadata.name == "s1"' }],
    },
  },
  { namespace: 'one' },
)
const kyvernoController = object(
  'apps/v1',
  'Deployment',
  'kyverno',
  {
    spec: {
      replicas: 0,
      selector: { matchLabels: { app: 'kyverno' } },
      template: {
        metadata: { labels: { app: 'kyverno' } },
        spec: { containers: [{ name: 'kyverno', image: 'kyverno', args: ['--enablePolicyException'] }] },
      },
    },
  },
  { namespace: 'kyverno' },
)
const namespace = (name: string, guarded: string) =>
  object('v1', 'Namespace', name, {}, { labels: { guarded } })
const service = (name: string, namespace: string) =>
  object('v1', 'Service', name, { spec: { clusterIP: 'None' } }, { namespace })

async function waitForValue<Value>(
  stream: Pick<StreamSource<never, Value>, 'nextValue'>,
  isDone: (value: Value) => boolean,
): Promise<Value> {
  let latest: Value | undefined
  const check = (): boolean => {
    latest = stream.nextValue() ?? latest
    return latest !== undefined && isDone(latest)
  }
  await eventually('the stream has the expected value', check, 30_000)
  return latest as Value
}

const openView = ({ engine, context }: WriteHarness) =>
  engine.handlers['violations.view'](
    { context, query: { start: 0, count: 10, isUnfolded: true } },
    () => undefined,
  )
const isNamespaceLimitNote = (gap: string): boolean => gap.includes('only these namespaces')
const isLoaded = ({ isLoading }: ViolationsView): boolean => !isLoading

beforeAll(async () => {
  cluster = await startCluster()
  app = await startWriteHarness(cluster.kubeconfig)
})
afterAll(async () => {
  await app?.stop()
  await cluster?.stop()
})

it('starts watching reports only after their CRDs are installed', async () => {
  const watchCount = app.engine.watches.openCount
  const view = openView(app)
  expect(await waitForValue(view, isLoaded)).toMatchObject({ total: 0, hasReports: false, gaps: [] })
  expect(app.engine.watches.openCount).toBe(watchCount)
  await cluster.apply(
    toManifest([
      crd(reportsApi, 'PolicyReport', 'policyreports', 'Namespaced'),
      crd(reportsApi, 'ClusterPolicyReport', 'clusterpolicyreports'),
      crd(openReportsApi, 'Report', 'reports', 'Namespaced'),
      crd(openReportsApi, 'ClusterReport', 'clusterreports'),
      crd(kyvernoApi, 'ValidatingPolicy', 'validatingpolicies'),
      crd(kyvernoApi, 'PolicyException', 'policyexceptions', 'Namespaced'),
      namespace('kyverno', 'no'),
      kyvernoController,
      crd(templatesApi, 'ConstraintTemplate', 'constrainttemplates'),
      crd(constraintsApi, 'Owner', 'owner'),
      namespace('one', 'yes'),
      namespace('two', 'no'),
      service('other', 'two'),
      ...serviceNames.map(name => service(name, 'one')),
    ]),
  )
  await cluster.kubectl(['wait', '--for=condition=Established', 'crd', '--all'])
  // The first list of a new kind can fail while its storage initializes. kubectl retries.
  await cluster.kubectl(['get', 'policyexceptions', '--all-namespaces'])
  await cluster.apply(
    toManifest([
      report(reportsApi, 'PolicyReport', 'one', '=same'),
      report(openReportsApi, 'Report', 'one', '=same'),
      report(reportsApi, 'PolicyReport', 'two', 'two'),
      report(reportsApi, 'ClusterPolicyReport', undefined, 'a'),
      report(openReportsApi, 'ClusterReport', undefined, 'b'),
      constraintTemplate('not input.review.object.metadata.labels.owner'),
      constraint(['one']),
      policy('object.metadata.namespace == "one"'),
    ]),
  )
  const { id, rows, truncations } = await waitForValue(
    view,
    ({ total, isLoading }) => total === 24 && !isLoading,
  )
  expect([rows.length, truncations]).toEqual([
    10,
    [{ policy: 'owner', binding: 'owners', listed: 20, total: 25 }],
  ])
  const csv = await app.engine.handlers['violations.export']({ id }, signal)
  // A leading "=" is escaped so that spreadsheets do not run the message as a formula.
  expect(csv).toContain(`"'=same"`)
  expect(csv).toMatch(/incomplete,.*found 25 violations of owners, but lists only 20/)
  view.close()
})

it("an audit finds violations beyond a constraint's status limit", async () => {
  const audit = app.engine.handlers['admission.audit']({ context: app.context }, () => undefined)
  const view = openView(app)
  const { engines } = await waitForValue(audit, ({ state }) => state === 'done')
  expect(engines).toMatchObject({
    policies: 2,
    totals: { byEffect: { denied: 25 } },
    notEvaluated: [],
    gaps: [],
  })
  expect(await waitForValue(view, item => item.run !== null && isLoaded(item))).toMatchObject({
    total: 29,
    truncations: [],
  })
  view.close()
  audit.close()
})

it('counts Kyverno and Gatekeeper results toward the exit code only with --fail-on-engines', async () => {
  const audit = (args: readonly string[], env = {}) =>
    runCli(['audit', '--kubeconfig', cluster.kubeconfig, ...args], { home: cluster.dir, env })
  const [byDefault, withEngines, withoutOpa] = await Promise.all([
    audit(['--fail-on', 'error', '-o', 'json']),
    audit(['--fail-on', 'error', '--fail-on-engines', '--policy', 'owners']),
    audit(['--fail-on-engines'], { PATH: '' }),
  ])
  expect([byDefault.code, withEngines.code, withoutOpa.code]).toEqual([0, 1, 3])
  expect(JSON.parse(byDefault.stdout)).toMatchObject({
    findings: [],
    gaps: [],
    engines: { totals: { findings: 29 } },
  })
  expect(withEngines.stdout).toContain('owner, owners: 25 objects denied')
  expect(withoutOpa.stderr).toMatch(/owner\/owners was not evaluated for 25 objects.*Install opa/)
})

it.each([
  ['a Kyverno policy', policy('object.metadata.name != "s1"'), { denied: 1 }],
  ['a Kyverno exception', exception, { uncovered: 1 }],
  ['a template', constraintTemplate('input.review.name == "s1"'), { allowed: 24 }],
  ['a constraint', constraint(['two']), { denied: 1, uncovered: 25, allowed: 25 }],
  ['an added namespace label', namespace('two', 'yes'), { denied: 1 }],
  ['a removed namespace label', namespace('one', 'no'), { uncovered: 25 }],
])('previews the impact of %s', async (_, changed, expected) => {
  const plan = await app.plan(toManifest([changed]), { method: serverSideApply(true) })
  const stream = app.engine.handlers['impact.ofPlan']({ plan: plan.id, steps: [0] }, () => undefined)
  const { effects } = await waitForValue<Impact>(stream, ({ state }) => state === 'done')
  stream.close()
  const objectEffects = effects.filter(({ id }) => id !== 'findings' && id !== 'resolved')
  expect(Object.fromEntries(objectEffects.map(({ id, count }) => [id, count]))).toEqual(expected)
})

it('lists the rules that were not evaluated for one object, unless the engine reports a result', async () => {
  const { handlers } = app.engine
  const { context } = app
  const httpExpression = 'http.Get("https://example.invalid").ok'
  await cluster.apply(toManifest([policy(httpExpression), constraintTemplate('external_data({})')]))
  const audit = handlers['admission.audit']({ context }, () => undefined)
  await waitForValue(audit, ({ state }) => state === 'done')
  const fetchResults = async (name: string, namespace: string) => {
    const object = { group: '', kind: 'Service', namespace, name }
    const view = handlers['violations.view'](
      { context, object, query: { start: 0, count: 10 } },
      () => undefined,
    )
    const { rows } = await waitForValue(view, item => item.run !== null && isLoaded(item))
    view.close()
    return rows.map(({ policy, effect }) => `${policy} ${effect}`)
  }
  expect(await fetchResults('s24', 'one')).toEqual(['guard unknown', 'owner unknown'])
  expect(await fetchResults('s0', 'one')).toEqual(['owner denied', 'guard unknown'])
  expect(await fetchResults('other', 'two')).toEqual([])
  audit.close()
})

it('shows a namespace-scoped user their own reports and notes which kinds are forbidden', async () => {
  const rbac = 'rbac.authorization.k8s.io'
  const binding = {
    roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'User', name: 'team' }],
  }
  await cluster.apply(
    toManifest([object(`${rbac}/v1`, 'RoleBinding', 'team', binding, { namespace: 'one' })]),
  )
  const listAsTeam = ['get', 'services', '-n', 'one', '--as=team']
  await eventually('the role is granted', async () => (await cluster.kubectl(listAsTeam)).code === 0)
  const kubeconfig = cluster.userKubeconfig('team')
  await cluster.kubectl(['config', 'set-context', '--current', '--namespace=one'], { user: 'team' })
  const team = await startWriteHarness(kubeconfig)
  try {
    const view = openView(team)
    const { rows, gaps } = await waitForValue(
      view,
      item => isLoaded(item) && item.gaps.filter(isNamespaceLimitNote).length === 2,
    )
    view.close()
    expect(rows).toMatchObject([{ message: '=same', object: { namespace: 'one' } }])
    expect(gaps).toContain('PolicyReport results cover only these namespaces: one.')
    expect(gaps).toContain('Listing Owner objects is forbidden.')
  } finally {
    await team.stop()
  }
})

it('counts a CronJob with its Job and Pods once in the table, the summary, a preview and the CLI', async () => {
  const {
    context,
    engine: { handlers },
  } = app
  const spec = { restartPolicy: 'Never', containers: [{ name: 'app', image: 'app:1' }] }
  const job = { spec: { suspend: true, managedBy: 'example.com/none', template: { spec } } }
  const ownedBy = async (kind: string, name: string) => {
    const { stdout: uid } = await cluster.kubectl(['get', kind, name, '-o=jsonpath={.metadata.uid}'])
    return { ownerReferences: [{ apiVersion: 'batch/v1', kind, name, uid, controller: true }] }
  }
  await cluster.apply(
    toManifest([
      object('batch/v1', 'CronJob', 'backup', {
        spec: { schedule: '@daily', suspend: true, jobTemplate: job },
      }),
    ]),
  )
  await cluster.apply(toManifest([object('batch/v1', 'Job', 'run', job, await ownedBy('CronJob', 'backup'))]))
  const ownerMetadata = await ownedBy('Job', 'run')
  const pods = ['a', 'b'].map(name => object('v1', 'Pod', name, { spec }, ownerMetadata))
  const resources = pods.map(({ metadata: { name } }) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    namespace: 'default',
    name,
  }))
  const results = [{ source: 'kyverno', policy: 'pods', result: 'fail', message: 'denied', resources }]
  await cluster.apply(toManifest([...pods, object(reportsApi, 'PolicyReport', 'pods', { results })]))

  const query = { start: 0, count: 10 }
  const cronJob = { kind: 'CronJob', namespace: 'default', name: 'backup' }
  const view = handlers['violations.view'](
    { context, object: { ...cronJob, group: 'batch' }, query },
    () => undefined,
  )
  const { id, rows } = await waitForValue(view, ({ rows }) => rows[0]?.count === 2)
  expect(rows).toMatchObject([{ object: cronJob, members: resources.map(object => ({ object })) }])
  expect((await handlers['violations.export']({ id }, signal)).match(/,Pod,default,/g)).toHaveLength(2)
  view.update({ ...query, isUnfolded: true })
  expect(view.nextValue()?.total).toBe(2)
  view.close()
  const summary = handlers['violations.summary']({ context }, () => undefined)
  await waitForValue(summary, ({ counts }) =>
    counts.some(({ policy, count }) => policy === 'pods' && count === 1),
  )
  summary.close()

  const cli = await runCli(['audit', '--kubeconfig', cluster.kubeconfig, '-n', 'default'], {
    home: cluster.dir,
  })
  expect(cli.stdout).toContain('2 findings (1 by top-level owner)')

  for (const [ruleResources, headline] of [
    [['pods'], 'Would deny Pods of 1 existing CronJob'],
    [['pods', 'jobs', 'cronjobs'], 'Would deny 1 existing CronJob'],
  ]) {
    const resourceRules = [
      { apiGroups: ['', 'batch'], apiVersions: ['v1'], operations: ['CREATE'], resources: ruleResources },
    ]
    const draft = object(kyvernoApi, 'ValidatingPolicy', 'never', {
      spec: {
        matchConstraints: { resourceRules },
        autogen: { podControllers: { controllers: ['statefulsets'] } },
        validations: [{ expression: 'false' }],
      },
    })
    const plan = await app.plan(toManifest([draft]), { method: serverSideApply(true) })
    const stream = handlers['impact.ofPlan']({ plan: plan.id, steps: [0] }, () => undefined)
    const { effects } = await waitForValue<Impact>(stream, ({ state }) => state === 'done')
    stream.close()
    expect(effects[0]).toMatchObject({
      headline,
      causes: [{ count: 1, examples: [{ ref: { name: 'backup', resource: { resource: 'cronjobs' } } }] }],
    })
  }
})
