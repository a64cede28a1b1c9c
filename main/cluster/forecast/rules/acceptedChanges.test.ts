/** Changes that the API server accepts, and that a kubelet, an autoscaler or a controller cannot carry out. */

import { expect, it } from 'vitest'
import { runSteps } from '#shared/async/index.ts'
import { at, type KubeObject } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import {
  binding,
  mutatingBinding,
  mutatingPolicy,
  policy,
  rule,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { withField } from '#test/support/forecast/edits.ts'
import { createForecastInput, namespaceWithAccount, node, running } from '#test/support/forecastInput.ts'
import { container, object } from '#test/support/platform/objects.ts'
import { forecastChange } from './change.ts'

const create = (after: KubeObject): ObjectChange => ({ before: null, after })
const set = (before: KubeObject, path: string, value: unknown): ObjectChange => ({
  before,
  after: withField(before, path.split('.'), value),
})

function forecast(objects: readonly KubeObject[], ...changes: ObjectChange[]) {
  const all = [node('n1'), node('n2'), ...namespaceWithAccount('shop'), ...objects]
  const { breaks, notes, gaps } = runSteps(forecastChange(createForecastInput(all, changes), changes))
  return [
    ...breaks.map(({ when, code }) => `${when} ${code}`),
    ...notes.map(({ code }) => `note ${code}`),
    ...gaps.map(() => 'gap'),
  ]
}

const first = 'spec.template.spec.containers.0'
const app = { ports: [{ containerPort: 8080 }], resources: { requests: { cpu: '100m' } } }
const web = running('Deployment', 'shop/web', ['n1', 'n2'], { app, labels: { part: 'shop' } })
const newImage = (workload: KubeObject) => set(workload, `${first}.image`, 'app:2')
const job = (): KubeObject[] =>
  JSON.parse(
    JSON.stringify(
      running('Job', 'shop/migrate', ['n1'], { labels: { part: 'shop' }, pod: { restartPolicy: 'Never' } }),
    ).replaceAll('apps/v1', 'batch/v1'),
  )

const injector = webhooks('Mutating', 'inject', {
  name: 'inject.example.com',
  rules: [rule({ apiGroups: [''], operations: ['CREATE'], resources: ['pods'] })],
})

it('reports a subPath that loses its key, but not one that never had it', () => {
  const settings = object('v1', 'ConfigMap', 'shop/settings', { data: { 'app.conf': 'a', other: 'b' } })
  const mounting = (subPath: string) =>
    running('Deployment', 'shop/web', ['n1'], {
      app: { volumeMounts: [{ name: 'settings', mountPath: '/app.conf', subPath }] },
      pod: { volumes: [{ name: 'settings', configMap: { name: 'settings' } }] },
    })
  const right = mounting('app.conf')
  const wrong = mounting('ap.conf')
  expect(forecast([...right, settings], set(settings, 'data', { other: 'b' }))).toEqual(['later key'])
  expect(forecast([...right, settings], { before: right[0], after: wrong[0] })).toEqual(['now key'])
  expect(forecast([settings], create(wrong[0]))).toEqual(['gap'])
  expect(forecast([...wrong, settings], newImage(wrong[0]))).toEqual([])
  expect(forecast([...right, settings], set(settings, 'data.other', 'c'))).toEqual([])
  const volume = 'spec.template.spec.volumes.0'
  const renamed = create(withField(settings, ['metadata', 'name'], 'settings-2'))
  expect(
    forecast([...wrong, settings], renamed, set(wrong[0], `${volume}.configMap.name`, 'settings-2')),
  ).toEqual([])
  const projected = { name: 'settings', projected: { sources: [{ configMap: { name: 'settings' } }] } }
  const objects = [set(right[0], volume, projected).after!, ...right.slice(1), settings]
  expect(forecast(objects, set(settings, 'data', { other: 'b' }))).toEqual(['later key'])
})

it('checks the requests and the bounds of an autoscaler', () => {
  const target = { type: 'Utilization', averageUtilization: 70 }
  const autoscaler = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'shop/web', {
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      minReplicas: 2,
      maxReplicas: 20,
      metrics: [{ type: 'Resource', resource: { name: 'cpu', target } }],
    },
  })
  const objects = [
    ...web,
    autoscaler,
    object('v1', 'ResourceQuota', 'shop/pods', { spec: { hard: { pods: '4' } } }),
  ]
  const addSidecar = (fields: object) =>
    set(web[0], 'spec.template.spec.containers.1', { ...container, name: 'log', ...fields })
  expect(forecast(objects, addSidecar({}))).toEqual(['now missingRequest'])
  expect(forecast(web, addSidecar({}))).toEqual([])
  expect(forecast([...objects, injector], addSidecar({}))).not.toContain('now missingRequest')
  expect(forecast(objects, addSidecar({ resources: { limits: { cpu: '1' } } }))).toEqual([])
  expect(forecast(objects, set(autoscaler, 'spec.metrics.0.resource.name', 'memory'))).toEqual([
    'now missingRequest',
  ])
  expect(forecast(objects, set(autoscaler, 'spec.minReplicas', 10))).toEqual(['now quota'])
  expect(forecast(objects, set(autoscaler, 'spec.minReplicas', 3))).toEqual([])
  const spec = { minAvailable: 1, selector: { matchLabels: { app: 'web' } } }
  const budget = object('policy/v1', 'PodDisruptionBudget', 'shop/web', { spec })
  const single = { ...autoscaler.spec!, minReplicas: 1, maxReplicas: 1 }
  expect(forecast([...objects, budget], set(autoscaler, 'spec', single))).toEqual(['later disruptionBudget'])
  const renamed = create(withField(autoscaler, ['metadata', 'name'], 'renamed'))
  expect(forecast(objects, renamed)).toEqual(['now ambiguousSelector'])
  expect(forecast(objects, renamed, { before: autoscaler, after: null })).toEqual([])
})

it('cannot tell where the second user of a ReadWriteOnce volume is scheduled', () => {
  const using = (options: object, nodes = ['n1']) => [
    ...running('Deployment', 'shop/web', nodes, {
      ...options,
      pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
    }),
    object('v1', 'PersistentVolumeClaim', 'shop/data', { spec: { volumeName: 'disk' } }),
    object('v1', 'PersistentVolume', 'disk', {
      spec: { accessModes: ['ReadWriteOnce'], csi: { driver: 'disk.example.com' } },
    }),
  ]
  const rolling = using({})
  const recreated = using({ spec: { strategy: { type: 'Recreate' } } })
  expect(forecast(rolling, newImage(rolling[0]!))).toEqual(['gap'])
  expect(forecast(recreated, newImage(recreated[0]!))).toEqual([])
  expect(forecast(recreated, set(recreated[0]!, 'spec.replicas', 2))).toEqual(['gap'])
  expect(forecast(rolling, set(rolling[0]!, 'metadata.labels', { team: 'a' }))).toEqual([])
  const shared = using({}, ['n1', 'n1'])
  const deletions = shared.filter(({ kind }) => kind === 'Pod').map(before => ({ before, after: null }))
  expect(forecast(shared, ...deletions)).toEqual(['gap'])
})

it('notices a Service that loses its exposure or gains other Pods', () => {
  const service = object('v1', 'Service', 'shop/web', {
    spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080 }] },
  })
  const widen = set(service, 'spec.selector', { part: 'shop' })
  const other = (options: object) =>
    running('Deployment', 'shop/other', ['n1'], { labels: { part: 'shop' }, ...options })
  expect(forecast([...web, service], set(service, 'spec.type', 'ClusterIP'))).toEqual(['note interruption'])
  expect(forecast([...web, ...other({}), service], widen)).toEqual(['gap'])
  expect(forecast([...web, widen.after!], create(other({})[0]))).toEqual(['gap'])
  expect(forecast([...web, ...other({ app }), service], widen)).toEqual([])
})

it('notes a replica count that is left out, but not one that is lowered', () => {
  const scaleAs = (fieldsV1: object) => ({
    before: web[0],
    after: withField(set(web[0], 'spec.replicas', 1).after!, ['metadata', 'managedFields'], [{ fieldsV1 }]),
  })
  expect(forecast(web, scaleAs({ 'f:spec': {} }))).toEqual(['note interruption'])
  expect(forecast(web, scaleAs({ 'f:spec': { 'f:replicas': {} } }))).toEqual([])
})

it('checks the class of an Ingress', () => {
  const classes = ['nginx', 'internal'].map(name => object('networking.k8s.io/v1', 'IngressClass', name))
  const ingress = object('networking.k8s.io/v1', 'Ingress', 'shop/web', {
    spec: { ingressClassName: 'nginx' },
  })
  const moveTo = (name: string) => set(ingress, 'spec.ingressClassName', name)
  expect(forecast([...classes, ingress], moveTo('ngnix'))).toEqual(['now missing'])
  expect(forecast([...classes, ingress], moveTo('internal'))).toEqual([])
  expect(forecast([], create(ingress))).toEqual(['gap'])
})

it('stalls a DaemonSet that has a Pod on an unreachable node', () => {
  const taints = ['NoSchedule', 'NoExecute'].map(effect => ({
    key: 'node.kubernetes.io/unreachable',
    effect,
  }))
  const dead = withField(node('n3'), ['spec', 'taints'], taints)
  const update = (nodes: string[]) => {
    const agent = running('DaemonSet', 'shop/agent', nodes)
    return forecast([dead, ...agent], newImage(agent[0]))
  }
  expect(update(['n1', 'n2', 'n3'])).toEqual(['now unreadyPod'])
  expect(update(['n1', 'n2'])).toEqual([])
})

it.each([
  [{ maxUnavailable: 1 }, ['later disruptionBudget']],
  [{ minAvailable: '10%' }, ['later disruptionBudget']],
  [{ minAvailable: 1 }, []],
])('checks a PodDisruptionBudget with %o that also selects a Job', (limit, expected) => {
  const spec = { ...limit, selector: { matchLabels: { part: 'shop' } } }
  const budget = object('policy/v1', 'PodDisruptionBudget', 'shop/web', { spec })
  expect(forecast([...web, ...job()], create(budget))).toEqual(expected)
  const [migration] = job() as [KubeObject]
  expect(forecast([...web, budget], create(migration))).toEqual(expected)
  expect(
    forecast([...web, budget], create(set(migration, 'spec.ttlSecondsAfterFinished', 0).after!)),
  ).toEqual([])
  const jobTemplate = { spec: { template: at(migration, 'spec', 'template') } }
  const nightly = object('batch/v1', 'CronJob', 'shop/nightly', { spec: { schedule: '@daily', jobTemplate } })
  expect(forecast([...web, budget], create(nightly))).toEqual(expected)
})

it.each([
  [`${first}.resources.limits`, { memory: '512m' }, ['now start']],
  [`${first}.resources.limits`, { memory: '512M' }, []],
  ['spec.template.spec.securityContext', { sysctls: [{ name: 'net.core.somaxconn', value: '1' }] }, ['gap']],
  ['spec.template.spec.securityContext', { sysctls: [{ name: 'net.ipv4.tcp_rmem', value: '1' }] }, []],
])('checks %s: %j', (path, value, expected) => {
  expect(forecast(web, set(web[0], path, value))).toEqual(expected)
})

it('does not trust an unrelated operator to create a missing Secret', () => {
  const rbac = 'rbac.authorization.k8s.io/v1'
  const install = (args: string[]) =>
    [
      object(rbac, 'Role', 'shop/operator', {
        rules: [{ apiGroups: [''], resources: ['secrets'], verbs: ['create'] }],
      }),
      object(rbac, 'RoleBinding', 'shop/operator', {
        roleRef: { kind: 'Role', name: 'operator' },
        subjects: [{ kind: 'ServiceAccount', name: 'operator', namespace: 'shop' }],
      }),
      object('v1', 'ServiceAccount', 'shop/operator'),
      running('Deployment', 'shop/operator', ['n1'], {
        app: { args },
        pod: { serviceAccountName: 'operator' },
      })[0],
      running('Deployment', 'shop/web', ['n1'], { app: { envFrom: [{ secretRef: { name: 'login' } }] } })[0],
    ].map(create)
  expect(forecast([], ...install([]))).toEqual(['note expected', 'gap'])
  expect(forecast([], ...install(['--secret=login']))).toEqual(['note expected'])
})

it.each([
  ['token', []],
  ['tokn', ['now key']],
])('expects the control plane to fill a token Secret: %s', (key, expected) => {
  const secret = object('v1', 'Secret', 'shop/robot', { type: 'kubernetes.io/service-account-token' })
  const env = [{ name: 'TOKEN', valueFrom: { secretKeyRef: { name: 'robot', key } } }]
  const [reader] = running('Deployment', 'shop/web', ['n1'], { app: { env } })
  expect(forecast([], create(secret), create(reader))).toEqual(expected)
})

const deny = (operation: string, resource: string, expression = 'false') => [
  policy('guard', {
    matchConstraints: {
      resourceRules: [rule({ apiGroups: ['*'], operations: [operation], resources: [resource] })],
    },
    validations: [{ expression }],
  }),
  binding('guard'),
]

it.each([
  ['UPDATE', 'pods', 'false', ['later policy']],
  ['UPDATE', 'pods', 'object.spec == oldObject.spec', []],
  ['UPDATE', 'pods', 'request.userInfo.username.endsWith(":job-controller")', []],
  ['DELETE', 'pods', 'oldObject.metadata.labels.app != "web"', ['later policy']],
  ['DELETE', 'pods', 'request.userInfo.username.startsWith("system:")', []],
  ['DELETE', 'pods', 'oldObject.status.podIP == ""', ['gap']],
  ['CREATE', 'pods/*', 'object.spec.containers.size() > 0', ['later policy']],
  ['CREATE', 'pods/binding', 'object.target.kind == "Node"', []],
  ['CREATE', 'pods/binding', 'object.target.name.startsWith("n")', ['gap', 'gap']],
])('traces %s of %s with %s as its controller', (operation, resource, expression, expected) => {
  expect(forecast([...web, ...job()], ...deny(operation, resource, expression).map(create))).toEqual(expected)
})

it('does not hold an unknown sidecar against the Pod that is deleted', () => {
  const needsProxy = deny('DELETE', 'pods', 'oldObject.spec.containers.exists(c, c.name == "proxy")')
  expect(forecast([...web, ...needsProxy], newImage(web[0]))).toEqual(['now policy'])
  expect(forecast([...web, ...needsProxy, injector], newImage(web[0]))).toEqual(['gap'])
})

it.each(['StatefulSet', 'DaemonSet'])('needs the ControllerRevisions of a %s', kind => {
  const objects = running(kind, 'shop/db', ['n1', 'n2'])
  const needsLabel = (key: string) =>
    deny('CREATE', 'controllerrevisions', `"${key}" in object.metadata.labels`)
  expect(forecast(objects, ...needsLabel('team').map(create))).toEqual(['later policy'])
  expect(forecast([...objects, ...needsLabel('team')], newImage(objects[0]))).toEqual(['now policy'])
  expect(forecast([...objects, ...needsLabel('app')], newImage(objects[0]))).toEqual([])
})

it.each([
  ['app', ['later mutationLoop']],
  ['part', []],
])('checks a mutation of the Pod label %s against the selector', (key, expected) => {
  const expression = `[JSONPatch{op: "add", path: "/metadata/labels/${key}", value: "other"}]`
  const matchConstraints = {
    resourceRules: [rule({ apiGroups: [''], operations: ['CREATE'], resources: ['pods'] })],
  }
  const mutation = [mutatingPolicy('label', expression, { matchConstraints }), mutatingBinding('label')]
  expect(forecast(web, ...mutation.map(create))).toEqual(expected)
})

it.each([
  [60, ['now deadline']],
  [2 ** 31, []],
])('checks a deadline of %i seconds for a running Job', (seconds, expected) => {
  const [stored, ...pods] = job() as [KubeObject]
  const started = withField(stored, ['status'], { active: 1, startTime: '2000-01-01T00:00:00Z' })
  expect(forecast([started, ...pods], set(started, 'spec.activeDeadlineSeconds', seconds))).toEqual(expected)
})

it('keeps the Pods that a controller may not delete or scale away', () => {
  const scale = (replicas: number) => set(web[0], 'spec.replicas', replicas)
  const noDeletion = [...web, ...deny('DELETE', 'pods')]
  const bounded = [...web, ...deny('UPDATE', 'replicasets', 'object.spec.replicas in [0, 2, 3]')]
  expect(forecast(noDeletion, newImage(web[0]))).toEqual(['now policy'])
  expect(forecast(noDeletion, scale(1))).toEqual(['now policy'])
  expect(forecast(noDeletion, scale(3))).toEqual([])
  expect(forecast(noDeletion, { before: web[1]!, after: null, removal: 'evict' })).toEqual([])
  expect([1, 3, 4].map(replicas => forecast(bounded, scale(replicas)))).toEqual([
    ['now policy'],
    [],
    ['now policy'],
  ])
})
