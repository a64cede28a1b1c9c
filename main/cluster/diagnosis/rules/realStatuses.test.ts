import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import type { KubeObject } from '#shared/kube/index.ts'
import { createModel, diagnose, diagnoseLists } from '#test/support/clusterModel.ts'
import { object } from '#test/support/platform/objects.ts'

const ago = (minutes: number) => new Date(Date.UTC(2026, 0, 2) - minutes * 60_000).toISOString()
const metadata = { creationTimestamp: ago(24), labels: { app: 'web' } }
const problemsOf = (...objects: KubeObject[]) => diagnose(createModel(objects)).problems
const pod = (spec: object, status: object, name = 'web') =>
  object('v1', 'Pod', `shop/${name}`, { spec: { containers: [{ name: 'app' }], ...spec }, status }, metadata)
const running = (...containerStatuses: { ready: boolean }[]) => ({
  phase: 'Running',
  conditions: [
    {
      type: 'Ready',
      status: containerStatuses.every(({ ready }) => ready) ? 'True' : 'False',
      lastTransitionTime: ago(1),
    },
  ],
  containerStatuses,
})
const ready = { name: 'app', ready: true, state: { running: { startedAt: ago(20) } } }
const crashed = (exitCode: number, name = 'app') => ({
  name,
  ready: false,
  restartCount: 9,
  state: { waiting: { reason: 'CrashLoopBackOff' } },
  lastState: { terminated: { exitCode, reason: 'Error', startedAt: ago(1.1), finishedAt: ago(1) } },
})
const unscheduled = (reason: string) => ({
  phase: 'Pending',
  conditions: [{ type: 'PodScheduled', status: 'False', message: `0/1 nodes are available: 1 ${reason}.` }],
})
const node = (name: string, spec = {}) =>
  object('v1', 'Node', name, {
    spec,
    status: { allocatable: { memory: '4Gi' }, conditions: [{ type: 'Ready', status: 'True' }] },
  })
const warning = (reason: string, message: string) =>
  object('v1', 'Event', 'shop/event', {
    involvedObject: { apiVersion: 'v1', kind: 'Pod', name: 'web' },
    reason,
    message,
    count: 9,
    lastTimestamp: ago(1),
  })

it.each<[string, RegExp[]]>([
  ['restarts', [/^memory .*search.*OOMKilled/, /^probe .*cart.*Liveness/]],
  ['sidecar', [/^crash Container app .*code 1\./]],
  ['events', [/^image .*401/, /^probe .*mailer.*Liveness/, /^start Init container wait-for-db/]],
  [
    'services',
    [
      /^missing IngressClass pubilc/,
      /^status .*no-address/,
      /^targetPort .*8080\/UDP/,
      /^targetPort .*8000.*8080/,
    ],
  ],
  ['nodes', [/^node 3 nodes are not ready.*network plugin/]],
  ['no-status', []],
  [
    'unexplained',
    [/No node has disk=ssd/, /Scheduler default-scheduler/, /disk-1 has 2Gi, and the claim needs 8Gi/],
  ],
])('gives one row for each cause in %s.yaml', (name, patterns) => {
  const lists = parseAllDocuments(readFileSync(`test/cases/kubelet/${name}.yaml`, 'utf8')).map(item =>
    item.toJS(),
  )
  const rows = diagnoseLists(lists).map(({ code, title, detail }) => `${code} ${title}: ${detail}`)
  expect(rows.sort()).toEqual(patterns.map(pattern => expect.stringMatching(pattern)))
})

it('lists each crashing container, from the start of its loop', () => {
  expect(problemsOf(pod({}, running(crashed(127), crashed(139, 'proxy'))))).toMatchObject([
    {
      id: 'crash|Pod|shop/web',
      harm: 'down',
      since: Date.parse(ago(24)),
      detail: expect.stringContaining('not found'),
      container: { pod: 'web', name: 'app', exitCode: 127, restartCount: 9, isPrevious: true },
    },
    { detail: expect.stringContaining('SIGSEGV'), container: { name: 'proxy' } },
  ])
})

it('does not blame a probe that had no time to reach its threshold', () => {
  const spec = { containers: [{ name: 'app', startupProbe: { failureThreshold: 30 } }] }
  expect(
    problemsOf(pod(spec, running(crashed(1))), warning('Unhealthy', 'Startup probe failed: refused')),
  ).toMatchObject([{ code: 'crash' }])
})

it('ignores a restart loop that has ended', () => {
  expect(problemsOf(pod({}, running({ ...crashed(1), ...ready })))).toEqual([])
})

it('lists the missing Secrets of an unscheduled Pod too', () => {
  const containers = [
    {
      envFrom: ['a', 'b'].map(name => ({ secretRef: { name } })),
      resources: { requests: { memory: '6Gi' } },
    },
  ]
  expect(problemsOf(node('a'), pod({ containers }, unscheduled('Insufficient memory')))).toMatchObject([
    { title: 'Secret a not found' },
    { title: 'Secret b not found' },
    { detail: expect.stringContaining('6Gi memory, and the largest eligible node has 4Gi') },
  ])
})

it('names the taint even if another node is cordoned', () => {
  const tainted = node('a', { taints: [{ key: 'gpu', value: 'yes', effect: 'NoSchedule' }] })
  const [problem] = problemsOf(
    tainted,
    node('b', { unschedulable: true }),
    pod({}, unscheduled('node(s) had untolerated taint(s)')),
  )
  expect(problem?.detail).toMatch(/^The Pod has no toleration for gpu=yes:NoSchedule on a\. .* on b\./)
})

it.each([
  ['declares no ports', [{}]],
  ['declares only the ports of a proxy', [{}, { ports: [{ containerPort: 15090 }] }]],
  ['probes the port', [{ ports: [{ containerPort: 9090 }], readinessProbe: { httpGet: { port: 80 } } }]],
])('accepts the targetPort of a Pod that %s', (_, containers) => {
  const service = object('v1', 'Service', 'shop/web', {
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  })
  expect(problemsOf(service, pod({ containers }, running(ready)))).toEqual([])
})

it('ranks a Service outage above a crash and a PodDisruptionBudget that cannot be met', () => {
  const status = { expectedPods: 2, currentHealthy: 2, desiredHealthy: 3 }
  const budget = object('policy/v1', 'PodDisruptionBudget', 'shop/db', { spec: { minAvailable: 3 }, status })
  const service = object('v1', 'Service', 'shop/web', { spec: { selector: { app: 'wbe' } } })
  expect(problemsOf(budget, service, pod({}, running(crashed(1))))).toMatchObject([
    { code: 'selector', harm: 'down' },
    { code: 'crash', harm: 'down' },
    { harm: 'atRisk', detail: expect.stringContaining('minAvailable is 3, but the selector matches 2 Pods') },
  ])
})

it.each([
  [{ schedule: '*/5 * * * *' }, 30, 1],
  [{ schedule: '*/5 * * * *', suspend: true }, 30, 0],
  [{ schedule: '@hourly', concurrencyPolicy: 'Forbid' }, 3, 1],
  [{ schedule: '0 9 * * 1-5' }, 72, 0],
  [{ schedule: '0 0 31 2 *' }, 90_000, 0],
])('checks a CronJob with %o that last ran %i hours ago', (spec, hours, count) => {
  const status = { lastScheduleTime: ago(hours * 60), active: [{ name: 'report-1' }] }
  expect(problemsOf(object('batch/v1', 'CronJob', 'shop/report', { spec, status }))).toHaveLength(count)
})

it('reports a shared ReadWriteOnce volume if a replica can be on another node', () => {
  const spec = {
    containers: [{ name: 'app', volumeMounts: [{ name: 'data' }] }],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  }
  const status = { phase: 'Bound' }
  const objects = [
    node('a'),
    object('v1', 'PersistentVolume', 'disk', { spec: { csi: { driver: 'disk.example.com' } }, status }),
    object('v1', 'PersistentVolumeClaim', 'shop/data', {
      spec: { volumeName: 'disk', accessModes: ['ReadWriteOnce'] },
      status,
    }),
    object('apps/v1', 'Deployment', 'shop/web', {
      spec: { replicas: 2, template: { metadata, spec } },
      status: { replicas: 2, readyReplicas: 2, updatedReplicas: 2, availableReplicas: 2 },
    }),
    ...['one', 'two'].map(name => pod({ ...spec, nodeName: 'a' }, running(ready), name)),
  ]
  expect(problemsOf(...objects)).toEqual([])
  expect(problemsOf(...objects, node('b'))).toMatchObject([{ code: 'volume', harm: 'atRisk' }])
  const stuck = [
    pod({ ...spec, nodeName: 'b' }, { phase: 'Pending' }),
    warning('FailedAttachVolume', 'Multi-Attach error for volume "disk"'),
  ]
  expect(problemsOf(...objects, node('b'), ...stuck)).toMatchObject([
    { title: 'PVC data cannot be attached to a second node' },
  ])
})
