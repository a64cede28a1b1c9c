/** Compares the admission answers of a forecast with dry runs on a real API server. */
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import type { AdmissionAnswer, AdmissionQuestion } from '#main/cluster/forecast/index.ts'
import { LiveView } from '#main/cluster/live/index.ts'
import { createAdmissionSessions } from '#main/features/admission/index.ts'
import { systemClock as clock } from '#shared/async/index.ts'
import { at, fieldsOf, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { Overlay } from '#shared/overlay/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { createObject } from '../support/admission/engines.ts'
import {
  binding,
  mutatingBinding,
  mutatingPolicy,
  namespaceNamed,
  rule,
  webhooks,
} from '../support/admission/traceCluster.ts'
import {
  createDeployment,
  createLimitRange,
  enforce,
  type WorkloadOptions,
} from '../support/admission/workloads.ts'
import { startWriteHarness, type WriteHarness } from './writesEngine.ts'

let cluster: Cluster
let app: WriteHarness
const pollOptions = { timeout: 60_000, interval: 100 }
const namespaces = ['plain', 'ranged', 'defaulted', 'locked', 'checked', 'meshed']
const apply = (objects: readonly object[]) =>
  cluster.apply(objects.map(item => JSON.stringify(item)).join('\n---\n'))
const selectNamespaces = (...values: readonly string[]) => ({
  namespaceSelector: { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'In', values }] },
})
const toQuestion = (workload: KubeObject, samplePod: string | null = null): AdmissionQuestion => ({
  type: 'pod',
  side: 'after',
  workload,
  samplePod,
})

function watchAnswers(
  questions: readonly AdmissionQuestion[],
  planned: readonly KubeObject[] = [],
  { engine, context } = app,
) {
  const open = createAdmissionSessions({
    ...engine,
    clock,
    isSnapshot: () => false,
    sourcesFor: (_, sources) => sources,
  })
  const view = new LiveView({
    api: engine.contexts.get(context),
    watches: engine.watches,
    clock,
    notify: () => undefined,
  })
  const session = view.register(open(view, new Overlay(planned.map(after => ({ before: null, after })))))
  const stream = view.start(() => {
    const answers = questions.map(question => session.admit(question))
    return session.sync() && (answers as readonly AdmissionAnswer[])
  })
  onTestFinished(stream.close)
  return { next: () => vi.waitUntil(stream.nextValue, pollOptions) }
}

/** Creates the workload's Pod as the ReplicaSet controller. */
async function dryRun({
  metadata: { name, namespace },
  spec,
}: KubeObject): Promise<{ error: string; pod: unknown }> {
  const pod = { ...fieldsOf(at(spec, 'template')), apiVersion: 'v1', kind: 'Pod', metadata: { name } }
  const { code, stdout, stderr } = await cluster.kubectl(
    [
      'create',
      '--raw',
      `/api/v1/namespaces/${namespace}/pods?dryRun=All`,
      '-f',
      '-',
      '--as=system:serviceaccount:kube-system:replicaset-controller',
    ],
    { input: JSON.stringify(pod) },
  )
  return code === 0 ? { error: '', pod: JSON.parse(stdout) } : { error: stderr, pod: null }
}

const getContainers = (pod: unknown): unknown =>
  ['initContainers', 'containers'].flatMap(field =>
    listAt(pod, 'spec', field).map(item => [at(item, 'name'), at(item, 'resources')]),
  )
const list = async (...args: readonly string[]) =>
  listAt(
    JSON.parse((await cluster.kubectl(['get', ...args, '-o', 'json'])).stdout),
    'items',
  ) as readonly KubeObject[]

const variants: readonly WorkloadOptions[] = [
  { name: 'bare' },
  { name: 'latest', container: { image: 'app:latest' } },
  { name: 'small', container: { resources: { limits: { memory: '32Mi' } } } },
  { name: 'large', container: { resources: { limits: { memory: '1Gi' } } } },
  { name: 'request', container: { resources: { requests: { memory: '1Gi' } } } },
  { name: 'host', spec: { hostPID: true } },
  { name: 'account', spec: { serviceAccountName: 'robot' } },
  { name: 'priority', spec: { priorityClassName: 'absent' } },
]

beforeAll(async () => {
  cluster = await startCluster()
  await cluster.webhook.setResponse('/inject', {
    patch: [{ op: 'add', path: '/spec/initContainers', value: [{ name: 'mesh-init', image: 'mesh:1' }] }],
  })
  const rules = [rule({ operations: ['CREATE'], resources: ['pods'] })]
  await apply([
    ...namespaces.map(name => namespaceNamed(name)),
    webhooks('Mutating', 'mesh', {
      rules,
      clientConfig: cluster.webhook.clientConfig('/inject'),
      ...selectNamespaces('meshed'),
    }),
  ])
  await vi.waitUntil(
    async () => at((await dryRun(createDeployment({ namespace: 'meshed' }))).pod, 'spec', 'initContainers'),
    pollOptions,
  )
  await apply(variants.map(variant => createDeployment({ ...variant, namespace: 'meshed' })))
  await vi.waitUntil(async () => (await list('pods', '-n', 'meshed')).length === 6, pollOptions)
  app = await startWriteHarness(cluster.kubeconfig)
})
afterAll(async () => {
  await app?.stop()
  await cluster?.stop()
})

it('predicts the denials and the containers of each Pod before the restrictions are applied', async () => {
  const memory = { memory: '64Mi' }
  const defaults = { default: memory, defaultRequest: memory }
  const expression =
    '!request.userInfo.username.endsWith("replicaset-controller") || !object.spec.containers[0].image.endsWith(":latest")'
  const addSidecar =
    'Object{spec: Object.spec{containers: [Object.spec.containers{name: "logs", image: "logs:1"}]}}'
  const restrictions = [
    createLimitRange('ranged', { ...defaults, max: memory }),
    ...['defaulted', 'meshed'].map(name => createLimitRange(name, defaults)),
    namespaceNamed('locked', { 'pod-security.kubernetes.io/enforce': 'baseline' }),
    mutatingPolicy('logs', '', {
      matchConstraints: { resourceRules: [rule({ operations: ['CREATE'], resources: ['pods'] })] },
      mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression: addSidecar } }],
    }),
    mutatingBinding('logs', { matchResources: selectNamespaces('defaulted') }),
    ...enforce('tags', 'pods', expression).slice(0, 1),
    binding('tags', { matchResources: selectNamespaces('checked', 'meshed') }),
  ]
  const pods = await list('pods', '-n', 'meshed')
  const workloads = namespaces.flatMap(namespace =>
    variants.map(variant => createDeployment({ ...variant, namespace })),
  )
  const findSample = ({ metadata: { name, namespace } }: KubeObject) =>
    pods.find(({ metadata }) => metadata.namespace === namespace && textAt(metadata.labels, 'app') === name)
  const answers = await watchAnswers(
    workloads.map(item => toQuestion(item, findSample(item)?.metadata.name)),
    restrictions,
  ).next()
  await apply(restrictions)
  await vi.waitUntil(
    async () => (await dryRun(createDeployment({ ...variants[1], namespace: 'checked' }))).error,
    pollOptions,
  )
  await vi.waitUntil(
    async () =>
      listAt((await dryRun(createDeployment({ namespace: 'defaulted' }))).pod, 'spec', 'containers').length >
      1,
    pollOptions,
  )
  for (const [index, workload] of workloads.entries()) {
    const { denial, gaps, pod } = answers[index] as AdmissionAnswer
    const actual = await dryRun(workload)
    const label = JSON.stringify(workload.metadata)
    expect
      .soft({ isDenied: denial !== null, gaps }, label)
      .toEqual({ isDenied: actual.error !== '', gaps: [] })
    if (denial === null) expect.soft(getContainers(pod), label).toEqual(getContainers(actual.pod))
    else expect.soft(actual.error, label).toContain(denial.replace(/^.*? is (forbidden|invalid): /, ''))
  }
})

it('answers a user with one namespace, and again when a dependency changes', async () => {
  await cluster.kubectl([
    'create',
    'rolebinding',
    'team',
    '-n',
    'plain',
    '--clusterrole=cluster-admin',
    '--user=team',
  ])
  const team = await startWriteHarness(cluster.userKubeconfig('team'))
  onTestFinished(team.stop)
  const { next } = watchAnswers(
    [toQuestion(createDeployment({ namespace: 'plain', spec: { serviceAccountName: 'late' } }))],
    [],
    team,
  )
  expect(await next()).toMatchObject([{ deniedBy: { kind: 'ServiceAccount', name: 'late' } }])
  await apply([createObject('v1', 'ServiceAccount', 'late', {}, { namespace: 'plain' })])
  const [answer] = await next()
  expect(answer?.denial).toBeNull()
  expect(answer?.gaps.join()).toMatch(/validatingadmissionpolicies/i)
})
