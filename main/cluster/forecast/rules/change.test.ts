import { describe, expect, it } from 'vitest'
import { runSteps } from '#shared/async/index.ts'
import type { Break } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { enforce } from '#test/support/admission/workloads.ts'
import { withField } from '#test/support/forecast/edits.ts'
import { createForecastInput, namespaceWithAccount, node, running } from '#test/support/forecastInput.ts'
import { object } from '#test/support/platform/objects.ts'
import { forecastChange } from './change.ts'
import { findBlockingPdbs } from './drainBudgets.ts'
import { forecastOutage } from './outage.ts'
import { forecastRisks } from './risks.ts'

const n1 = node('n1', { disk: 'ssd' })
const settings = object('v1', 'ConfigMap', 'shop/settings', { data: { mode: 'a', unused: 'b' } })
const service = object('v1', 'Service', 'shop/web', {
  spec: { selector: { app: 'web', tier: 'front' }, ports: [{ port: 80, targetPort: 'http' }] },
})
const ingress = object('networking.k8s.io/v1', 'Ingress', 'shop/web', {
  spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
})
const base = [n1, node('n2'), ...namespaceWithAccount('shop'), settings, service, ingress]
const app = {
  ports: [{ name: 'http', containerPort: 8080 }],
  env: [{ name: 'MODE', valueFrom: { configMapKeyRef: { name: 'settings', key: 'mode' } } }],
  resources: { requests: { cpu: '1' } },
}
const web = (options = {}, kind = 'Deployment', nodes = ['n1', 'n1']) =>
  running(kind, 'shop/web', nodes, { app, labels: { tier: 'front' }, ...options })
const recreate = { spec: { strategy: { type: 'Recreate' } } }
const onSsd = { pod: { nodeSelector: { disk: 'ssd' } } }
const quota = (hard: object) => object('v1', 'ResourceQuota', 'shop/compute', { spec: { hard } })
const budget = object('policy/v1', 'PodDisruptionBudget', 'shop/web', {
  spec: { minAvailable: 1, selector: {} },
  status: { disruptionsAllowed: 1 },
})

const create = (after: KubeObject): ObjectChange => ({ before: null, after })
const remove = (before: KubeObject): ObjectChange => ({ before, after: null })
const set = (before: KubeObject, path: string, value: unknown): ObjectChange => ({
  before,
  after: withField(before, path.split('.'), value),
})
const drain = (objects: readonly KubeObject[]): ObjectChange[] => [
  set(n1, 'spec.unschedulable', true),
  ...objects.filter(({ kind }) => kind === 'Pod').map(pod => ({ ...remove(pod), removal: 'evict' as const })),
]
const cpu = 'spec.template.spec.containers.0.resources.requests.cpu'
const summarize = ({ when, code, affected }: Break) =>
  `${when} ${code} ${affected.map(({ kind }) => kind).sort()}`

function forecast(objects: readonly KubeObject[], ...changes: ObjectChange[]) {
  const result = runSteps(forecastChange(createForecastInput([...base, ...objects], changes), changes))
  return {
    ...result,
    summary: [
      ...result.breaks.map(summarize),
      ...result.notes.map(({ code }) => `note ${code}`),
      ...result.gaps.map(() => 'gap'),
    ],
  }
}

const withPods = (objects: KubeObject[], path: string, value: unknown) =>
  objects.map(item => (item.kind === 'Pod' ? set(item, path, value).after! : item))
const crashing = {
  phase: 'Running',
  containerStatuses: [{ name: 'app', state: { waiting: { reason: 'CrashLoopBackOff' } } }],
}
const besideWeb = {
  podAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } } },
    ],
  },
}
const report = (key: string) =>
  object('batch/v1', 'CronJob', 'shop/report', {
    spec: {
      schedule: '@daily',
      jobTemplate: {
        spec: {
          template: {
            spec: {
              restartPolicy: 'Never',
              containers: [
                {
                  name: 'app',
                  image: 'app',
                  env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'login', key } } }],
                },
              ],
            },
          },
        },
      },
    },
  })
const job = (backoffLimit: number): KubeObject[] =>
  JSON.parse(
    JSON.stringify(
      running('Job', 'shop/migrate', ['n1'], { spec: { backoffLimit }, pod: { restartPolicy: 'Never' } }),
    ).replaceAll('apps/v1', 'batch/v1'),
  )
const withDisk = [
  ...web(
    { pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] } },
    'Deployment',
    ['n1'],
  ),
  object('v1', 'PersistentVolumeClaim', 'shop/data', { spec: { volumeName: 'disk' } }),
  object('v1', 'PersistentVolume', 'disk', {
    spec: { accessModes: ['ReadWriteOnce'], csi: { driver: 'disk.example.com' } },
  }),
]

type Scenario = [
  string,
  KubeObject[],
  (workload: KubeObject, objects: KubeObject[]) => ObjectChange[],
  string[],
]

it.each<Scenario>([
  [
    'a rolling update that keeps its old Pods',
    web(),
    item => [set(item, cpu, '5')],
    ['now scheduling Deployment'],
  ],
  [
    'a Recreate rollout that loses them',
    web(recreate),
    item => [set(item, cpu, '5')],
    ['now scheduling Deployment,Ingress,Service'],
  ],
  ['a Recreate rollout that succeeds', web(recreate), item => [set(item, cpu, '2')], ['note interruption']],
  [
    'a paused rollout',
    web({ spec: { paused: true } }),
    item => [set(item, cpu, '5')],
    ['later scheduling Deployment'],
  ],
  [
    'an OnDelete StatefulSet',
    web({ spec: { updateStrategy: { type: 'OnDelete' } } }, 'StatefulSet'),
    item => [set(item, cpu, '5')],
    ['later scheduling StatefulSet'],
  ],
  [
    'a Pod that needs an autoscaled node',
    [...web(), object('v1', 'ConfigMap', 'kube-system/cluster-autoscaler-status')],
    item => [set(item, 'spec.replicas', 9)],
    ['note capacity'],
  ],
  ['replicas that just fit', web(recreate), item => [set(item, 'spec.replicas', 8)], []],
  [
    'replicas that leave no room for a surge Pod',
    [...web(), quota({ pods: '3' })],
    item => [set(item, 'spec.replicas', 3)],
    ['later quota Deployment'],
  ],
  ['one replica too many', web(), item => [set(item, 'spec.replicas', 9)], ['now scheduling Deployment']],
  ['scaling to zero', web(), item => [set(item, 'spec.replicas', 0)], ['now scaledToZero Ingress,Service']],
  ['a full quota without surge Pods', web(recreate), () => [create(quota({ pods: '2' }))], []],
  [
    'a quota that requires limits',
    web(),
    () => [create(quota({ 'limits.cpu': '9' }))],
    ['later quota Deployment'],
  ],
  ['a removed key', web(), () => [set(settings, 'data.mode', undefined)], ['later key Deployment']],
  ['a changed key', web(), () => [set(settings, 'data.mode', 'c')], ['note restart']],
  [
    'a changed key with a rollout',
    web(),
    item => [set(settings, 'data.mode', 'c'), set(item, cpu, '500m')],
    [],
  ],
  ['an unused key', web(), () => [set(settings, 'data.unused', undefined)], []],
  ['deleting a whole application', web(), item => [item, service, ingress, settings].map(remove), []],
  ['deleting only the workload', web(), item => [remove(item)], ['now selector Ingress,Service']],
  ['orphaning its Pods', web(), item => [{ ...remove(item), removal: 'orphan' }], []],
  ['a drain with room elsewhere', [...web(), budget], (_, all) => drain(all), []],
  ['a drain without room', web(onSsd), (_, all) => drain(all), ['now scheduling Deployment,Ingress,Service']],
  [
    'a drain that a budget stops',
    [...web(onSsd), budget],
    (_, all) => drain(all),
    ['now disruptionBudget PodDisruptionBudget', 'now scheduling Deployment'],
  ],
  [
    'a budget that allows no eviction',
    [...web(), budget],
    () => [set(budget, 'spec.minAvailable', '100%')],
    ['later disruptionBudget PodDisruptionBudget'],
  ],
  [
    'a DaemonSet that loses its last node',
    web(onSsd, 'DaemonSet', ['n1']),
    () => [set(n1, 'metadata.labels.disk', 'hdd')],
    ['now scheduling DaemonSet,Ingress,Service'],
  ],
  [
    'a Pod that fits no autoscaled node',
    [...web(), object('v1', 'ConfigMap', 'kube-system/cluster-autoscaler-status')],
    item => [set(item, cpu, '5')],
    ['note capacity', 'gap'],
  ],
  [
    'a Pod on Fargate',
    withPods(web(), 'spec.schedulerName', 'fargate-scheduler'),
    item => [set(item, cpu, '5')],
    ['note capacity'],
  ],
  [
    'preemption',
    withPods(web(onSsd), 'spec.priority', -1),
    () => [
      create(
        running('StatefulSet', 'shop/big', ['n1'], {
          ...onSsd,
          app: { resources: { requests: { cpu: '4' } } },
        })[0],
      ),
    ],
    ['gap'],
  ],
  [
    'the ConfigMap of a Pod without a template',
    web().slice(1),
    () => [remove(settings)],
    ['later missing Pod'],
  ],
  [
    'a reference that only an old revision has',
    web({ spec: { paused: true } }),
    item => [set(item, 'spec.template.spec.containers.0.env', []), remove(settings)],
    ['later missing Deployment'],
  ],
  [
    'a label that is set at run time',
    withPods(web({ labels: {} }), 'metadata.labels.tier', 'front'),
    item => [set(item, cpu, '500m')],
    [],
  ],
  [
    'a StatefulSet that waits for a failing Pod',
    withPods(web({}, 'StatefulSet'), 'status', crashing),
    item => [set(item, cpu, '500m')],
    ['now unreadyPod StatefulSet'],
  ],
  [
    'a wrong Secret key in a CronJob',
    [report('a'), object('v1', 'Secret', 'shop/login', { data: { a: '' } })],
    before => [{ before, after: report('b') }],
    ['later key CronJob'],
  ],
  [
    'a full quota that gets smaller',
    [quota({ pods: '2' }), ...web()],
    item => [set(item, 'spec.hard.pods', '0')],
    ['later quota Deployment'],
  ],
  [
    'a workload that waits for another new one',
    [],
    () =>
      [running('Deployment', 'shop/agent', ['n1'], { pod: { affinity: besideWeb } })[0], web()[0]].map(
        create,
      ),
    [],
  ],
  ['evicting a Job without retries', job(0), (_, all) => drain(all), ['now backoffLimit Job']],
  ['evicting a Job with retries', job(1), (_, all) => drain(all), []],
  [
    'a surge Pod that cannot attach its volume',
    withDisk,
    item => [set(item, cpu, '4')],
    ['now volume Deployment'],
  ],
  [
    'defaults that only some replicas fit',
    web({ app: { ports: app.ports } }, 'Deployment', Array(10).fill('n1')),
    () => [
      create(
        object('v1', 'LimitRange', 'shop/defaults', {
          spec: { limits: [{ type: 'Container', defaultRequest: { cpu: '2' } }] },
        }),
      ),
    ],
    ['later scheduling Deployment'],
  ],
  [
    'a root user with runAsNonRoot',
    web(),
    item => [set(item, 'spec.template.spec.securityContext', { runAsNonRoot: true, runAsUser: 0 })],
    ['now start Deployment'],
  ],
  [
    'a new readiness gate',
    web(),
    item => [set(item, 'spec.template.spec.readinessGates', [{ conditionType: 'a' }])],
    ['gap'],
  ],
  [
    'deleting the only node of a DaemonSet',
    running('DaemonSet', 'shop/agent', ['n1'], onSsd),
    () => [remove(n1)],
    [],
  ],
  ...['web:80', 'http://web/', 'web.shop.svc.cluster.local', 'web', 'web:1.2', 'web.other:80'].map(
    (value, index): Scenario => [
      `deleting a Service while a workload has the setting ${value}`,
      [...web(), ...running('Deployment', 'shop/client', ['n2'], { app: { env: [{ name: 'A', value }] } })],
      item => [item, service, ingress].map(remove),
      index < 3 ? ['now missing Deployment'] : [],
    ],
  ),
  [
    'deleting an IngressClass in use',
    [
      object('networking.k8s.io/v1', 'IngressClass', 'edge'),
      object('networking.k8s.io/v1', 'Ingress', 'shop/edge', { spec: { ingressClassName: 'edge' } }),
    ],
    item => [remove(item)],
    ['now missing Ingress'],
  ],
  [
    'a Service without ports',
    web(),
    () => [set(service, 'spec.ports', []), remove(ingress)],
    ['note interruption'],
  ],
  [
    'a backend port that only some controllers accept',
    web(),
    () => [set(ingress, 'spec.defaultBackend.service.port', { name: 'http' })],
    ['gap'],
  ],
  ...['web:80', 'web:81'].map(
    (value, index): Scenario => [
      `moving a Service to port 81 while a client uses ${value}`,
      [...web(), ...running('Deployment', 'shop/client', ['n2'], { app: { env: [{ name: 'A', value }] } })],
      () => [set(service, 'spec.ports.0.port', 81), remove(ingress)],
      [...(index === 0 ? ['now servicePort Deployment'] : []), 'note interruption'],
    ],
  ),
  ['a cordon under a DaemonSet', web({}, 'DaemonSet', ['n1', 'n2']), () => drain([]), []],
])('predicts %s', (_title, objects, toChanges, expected) => {
  expect(forecast(objects, ...toChanges(objects[0]!, objects)).summary).toEqual(expected)
})

it('leads from the changed field to the route', () => {
  const objects = web()
  const after = withField(
    set(objects[0], cpu, '500m').after!,
    ['spec', 'template', 'metadata', 'labels', 'tier'],
    undefined,
  )
  expect(forecast(objects, { before: objects[0], after }).breaks).toMatchObject([
    {
      origin: { object: { kind: 'Deployment' }, summary: 'labels.tier removed' },
      steps: [{ status: '2 endpoints → 0' }, { object: { kind: 'Ingress' } }],
    },
  ])
})

it('reports the workloads of a drain that fit nowhere once, with a chain that stays within one of them', () => {
  const [api, ...apiPods] = running('Deployment', 'shop/api', ['n1'], onSsd)
  const objects = [...web(onSsd), api, ...apiPods]
  const { breaks } = forecast(objects, ...drain(objects))
  expect(breaks.map(summarize)).toEqual(['now scheduling Deployment,Deployment,Ingress,Service'])
  expect(breaks[0]?.steps.map(({ object }) => object.name)).toEqual(['web', 'web', 'web'])
})

it('names a new block of fields as a whole', () => {
  const objects = web()
  const { breaks } = forecast(objects, set(objects[0], 'spec.template.spec.nodeSelector', { disk: 'tape' }))
  expect(breaks[0]?.origin?.summary).toBe('spec.nodeSelector added')
})

it('resolves a problem only if its cause is repaired', () => {
  const objects = web({
    app: { ...app, envFrom: [{ secretRef: { name: 'a' } }, { secretRef: { name: 'b' } }] },
  })
  const secrets = ['a', 'b'].map(name => create(object('v1', 'Secret', `shop/${name}`)))
  expect(forecast(objects, ...secrets).resolves).toMatchObject([{ code: 'missing' }])
  expect(forecast(objects, secrets[0]!).resolves).toEqual([])
  expect(forecast(objects, remove(objects[0])).resolves).toEqual([])
})

describe('the cluster as it is', () => {
  const inputOf = (...objects: KubeObject[]) => createForecastInput([...base, ...objects])

  it.each([
    [[], []],
    [[quota({ pods: '2' })], ['Deployment web in shop could not finish a rolling update']],
    [[quota({ pods: '1' })], ['Deployment web in shop could not replace its Pods']],
    [
      [quota({ 'count/replicasets.apps': '0' })],
      ['Deployment web in shop could not finish a rolling update'],
    ],
    [enforce('never', 'deployments', 'false'), ['Deployment web in shop could not be deployed again']],
  ])('lists the risks of case %#', (objects, titles) => {
    expect(runSteps(forecastRisks(inputOf(...web(), ...objects))).risks.map(({ title }) => title)).toEqual(
      titles,
    )
  })

  it('replaces the Pods of a paused Deployment from their ReplicaSet', () => {
    const [replicaSet, ...pods] = web({}, 'ReplicaSet')
    const owner = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', controller: true }
    const input = inputOf(
      set(web({ spec: { paused: true } })[0], cpu, '5').after!,
      set(replicaSet, 'metadata.ownerReferences', [owner]).after!,
      ...pods,
    )
    expect(runSteps(forecastRisks(input)).risks).toMatchObject([
      { steps: [{ status: 'Stalls when resumed' }] },
    ])
  })

  it.each([
    ['Deployment', 'recovers'],
    ['StatefulSet', 'stuck'],
  ])('predicts a node outage under a %s', (kind, recovery) => {
    const outage = runSteps(forecastOutage(inputOf(...web({}, kind)), { type: 'node', name: 'n1' }))
    expect(outage).toMatchObject({
      recovery,
      podCount: 2,
      gaps: [],
      during: [{ title: 'Service web in shop would have no endpoints' }],
    })
  })

  it.each([
    ['can move', web(), 0],
    ['fit no other node', web(onSsd), 1],
    [
      'wait for their own node',
      web({ app: { resources: { requests: { cpu: '3' } } } }, 'Deployment', ['n1', 'n2']),
      0,
    ],
    ['are denied', [...web({}, 'Deployment', ['n1', 'n2']), ...enforce('never', 'pods', 'false')], 1],
  ])('checks an upgrade for protected Pods that %s', (_title, objects, count) => {
    expect(runSteps(findBlockingPdbs(inputOf(...objects, budget), '')).blockers).toHaveLength(count)
  })
})
