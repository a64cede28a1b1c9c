import { expect, it } from 'vitest'
import { parseApiVersion, type ResourceInfo } from '#shared/kube/index.ts'
import { type Fact, readFacts } from './facts.ts'
import { foldFacts } from './fold.ts'

const start = Date.parse('2026-01-01T00:00:00Z')
const at = (seconds: number): string => new Date(start + seconds * 1000).toISOString()
const longAgo = -100_000

function write(manager: string, seconds: number | null, path: string, subresource?: string): object {
  const fieldsV1 = path.split(' ').reduceRight<object>((child, key) => ({ [`f:${key}`]: child }), {})
  return { manager, time: seconds === null ? undefined : at(seconds), fieldsV1, subresource }
}

function read(kind: string, metadata: object, fields: object = {}, createdAt = longAgo): readonly Fact[] {
  const info = { ...parseApiVersion('v1'), kind, resource: 'things' } as ResourceInfo
  const item = {
    metadata: { namespace: 'a', name: 'web', creationTimestamp: at(createdAt), ...metadata },
    ...fields,
  }
  const body = Buffer.from(JSON.stringify({ kind: 'List', items: [item, null, { metadata: 1 }] }))
  return readFacts(body, { info, from: start, controlPlane: undefined }).items
}

const describeRows = (...facts: readonly (readonly Fact[])[]): readonly string[] =>
  foldFacts(facts.flat()).map(({ manager, summary }) => `${manager}: ${summary}`)

const ownerReferences = [
  { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid: '1', controller: true },
]
const replicaSet = (name: string, seconds: number): readonly Fact[] =>
  read('ReplicaSet', { name, ownerReferences }, {}, seconds)
const scaleEvent = (seconds: number, text: string): readonly Fact[] =>
  read(
    'Event',
    {},
    {
      involvedObject: { kind: 'Deployment', namespace: 'a', name: 'web' },
      ...{ reason: 'ScalingReplicaSet', message: `Scaled ${text}`, lastTimestamp: at(seconds) },
    },
  )
const scaledBy = (manager: string): readonly Fact[] =>
  read(
    'Deployment',
    { managedFields: [write(manager, null, 'spec replicas', 'scale')] },
    { spec: { replicas: 3 } },
  )

it.each([
  ['a status update', write('operator', 5, 'status phase', 'status'), []],
  ['a status without a subresource', write('argocd-application-controller', 5, 'status sync'), []],
  [
    'a leader election',
    write('operator', 5, 'metadata annotations control-plane.alpha.kubernetes.io/leader'),
    [],
  ],
  [
    'a heartbeat',
    write('cluster-autoscaler', 5, 'metadata annotations cluster-autoscaler.kubernetes.io/last-updated'),
    [],
  ],
  ['a finalizer', write('operator', 5, 'metadata finalizers'), []],
  ['a write by the control plane', write('kube-controller-manager', 5, 'spec podCIDR'), []],
  ["a controller's write to an object that it owns", write('operator', 5, 'spec size'), ownerReferences],
  ['a write before the time span', write('kubectl-edit', -5, 'spec size'), []],
])('leaves out %s', (_, entry, owners) => {
  expect(describeRows(read('Thing', { managedFields: [entry], ownerReferences: owners }))).toEqual([])
})

it('lists a write with kubectl to an object that a controller owns', () => {
  const managedFields = [write('kubectl-edit', 5, 'spec size')]
  expect(describeRows(read('Thing', { managedFields, ownerReferences }))).toEqual([
    'kubectl-edit: Updated spec.size',
  ])
})

it('lists a Node that joined', () => {
  const managedFields = [write('kubelet', 5, 'metadata labels')]
  expect(describeRows(read('Node', { managedFields }, {}, 5))).toEqual(['kubelet: Created'])
})

it('dates a pending deletion from the request, not from the end of the grace period', () => {
  const facts = read('Pod', { deletionTimestamp: at(35), deletionGracePeriodSeconds: 30 })
  expect(facts).toMatchObject([{ type: 'deleted', time: start + 5000 }])
})

it('lists an earlier rollout without a field manager, because the later write replaced its entry', () => {
  const deployment = read('Deployment', { managedFields: [write('argocd', 100, 'spec template')] })
  expect(describeRows(deployment, replicaSet('web-a', 10), replicaSet('web-b', 101))).toEqual([
    'argocd: Started a rollout with web-b',
    ': Started a rollout with web-a',
  ])
})

it.each([
  'up replica set web-a from 1 to 3',
  'up replica set web-a to 3 from 1',
  'down replica set web-a from 5 to 3',
])('dates kubectl scale from the event "%s"', text => {
  expect(foldFacts([...scaledBy('kubectl'), ...scaleEvent(7, text)])).toMatchObject([
    { time: start + 7000, summary: 'Scaled to 3 replicas' },
  ])
})

it('does not report autoscaling or the last step of a rollout as scaling', () => {
  expect(
    describeRows(scaledBy('kube-controller-manager'), scaleEvent(7, 'up replica set web-a from 1 to 3')),
  ).toEqual([])
  const steps = [
    scaleEvent(20, 'down replica set web-a from 3 to 2'),
    scaleEvent(40, 'up replica set web-b from 2 to 3'),
  ]
  expect(describeRows(scaledBy('kubectl'), replicaSet('web-b', 10), ...steps)).toEqual([
    ': Started a rollout with web-b',
  ])
})

it("keeps another tool's write to a Helm release's object as its own change", () => {
  const revision = read(
    'Secret',
    {
      name: 'sh.helm.release.v1.app.v2',
      labels: { owner: 'helm', status: 'failed' },
      managedFields: [write('Helm', 9, 'data')],
    },
    {},
    5,
  )
  const annotations = { 'meta.helm.sh/release-name': 'app', 'meta.helm.sh/release-namespace': 'a' }
  const config = read('ConfigMap', {
    annotations,
    managedFields: [write('helm', 6, 'data a'), write('kubectl-edit', 8, 'data b')],
  })
  expect(foldFacts([...revision, ...config])).toMatchObject([
    { summary: 'Deployed revision 2 (failed)', manager: 'helm', related: [{ kind: 'ConfigMap' }] },
    { summary: 'Updated data.b', manager: 'kubectl-edit' },
  ])
})

it.each(['example.com/last-updated', 'example.com/team-leader', 'example.com/leader', 'heartbeat'])(
  'lists a write of data beside the annotation %s',
  annotation => {
    const fieldsV1 = {
      'f:data': { 'f:a': {} },
      'f:metadata': { 'f:annotations': { [`f:${annotation}`]: {} } },
    }
    const managedFields = [{ manager: 'argocd-controller', time: at(5), fieldsV1 }]
    expect(describeRows(read('ConfigMap', { managedFields }))).toEqual([expect.stringContaining('data.a')])
  },
)

it.each([
  ['Pod', 'Killing', 'Stopping container proxy', [': Evicted or deleted']],
  ['Pod', 'Evicted', 'The node was low on memory', [': Evicted']],
  ['ReplicaSet', 'SuccessfulDelete', 'Deleted pod: web-0', []],
  ['StatefulSet', 'SuccessfulDelete', 'delete Pod web-0 in StatefulSet web successful', []],
])('combines a stopped container with the %s event %s', (kind, reason, message, rows) => {
  const event = (kind: string, reason: string, message: string) =>
    read(
      'Event',
      {},
      { involvedObject: { kind, namespace: 'a', name: 'web-0' }, reason, message, lastTimestamp: at(5) },
    )
  expect(
    describeRows(event('Pod', 'Killing', 'Stopping container app'), event(kind, reason, message)),
  ).toEqual(rows)
})
