import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { type ClusterProblems, findProblemsQuoting } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { createModel, diagnose } from '#test/support/clusterModel.ts'
import { object } from '#test/support/platform/objects.ts'

const problemsOf = (objects: readonly KubeObject[], hidden = {}) =>
  diagnose(createModel(objects, { hidden })).problems
const rowsOf = (objects: readonly KubeObject[], hidden = {}) =>
  problemsOf(objects, hidden).map(({ title, detail }) => `${title}\n${detail}`)

function load(name: string, from = '', to = ''): KubeObject[] {
  return parseAllDocuments(readFileSync(`test/cases/reports/${name}.yaml`, 'utf8').replaceAll(from, to))
    .map(document => document.toJS())
    .filter(({ reason }) => !/^(SysctlForbidden|CIDRNotAvailable)$/.test(reason))
}

it.each([
  ['sysctl', /unsafe sysctl net.core.somaxconn.*\n.*keeps creating Pods/],
  ['long-name', /name has 57 characters/],
  ['rolling-volume', /rolling update of Deployment wiki.*Recreate/],
  ['csi-taint', /keys-node .* no toleration for pool=batch:NoSchedule on node node-2/],
  ['ip-leak', /All 254 Pod addresses.*leaked/],
  ['priority-quota', /ResourceQuota for their PriorityClass scope/],
  ['owner-finalizers', /update permission on the finalizers subresource/],
  ['claim-template', /50Gi, but StatefulSet ledger has 10Gi in volumeClaimTemplates/],
  ['pod-cidr', /node-2 has no podCIDR/],
  ['hpa-sidecar', /missing request for cpu in container proxy/],
])('names the cause of %s in one row', (name, pattern) => {
  expect(rowsOf(load(name))).toEqual([expect.stringMatching(pattern)])
})

it.each([
  ['sysctl', 'keeps creating', 'T23:59', 'T23:41'],
  ['rolling-volume', 'Recreate', 'replicas: 1', 'replicas: 2'],
  ['csi-taint', 'appears to run', 'keys-node', 'disk-node'],
  ['csi-taint', 'appears to run', 'NoSchedule', 'PreferNoSchedule'],
  ['ip-leak', 'leaked', '10.42.0.254', '10.42.0.2'],
  ['claim-template', 'specifies', '50Gi', '10Gi'],
  ['pod-cidr', 'podCIDR', 'podCIDR', 'providerID'],
  ['pod-cidr', 'podCIDR', 'hostNetwork: true', 'hostNetwork: false'],
])('in %s, omits "%s" if %s is %s', (name, phrase, from, to) => {
  expect(rowsOf(load(name, from, to))).toEqual([expect.not.stringContaining(phrase)])
})

it.each(['csi-taint', 'ip-leak', 'pod-cidr'])('reports %s without a guess if nodes are forbidden', name => {
  expect(rowsOf(load(name), { Node: 'unreadable' })).toEqual([
    expect.not.stringMatching(/appears|probably|leaked/),
  ])
})

it.each([
  ['driver name keys.csi.example.com not found in the list of\n  registered CSI drivers', '', 1],
  ['driver name keys.csi.example.com not found in the list of registered CSI drivers', 'shop', 0],
  ['failed to get CSI client', '', 0],
])('matches the pasted error %j in namespace %j to %i problems', (text, namespace, count) => {
  const report = { problems: problemsOf(load('csi-taint')) } as ClusterProblems
  expect(findProblemsQuoting(text, namespace, report)).toHaveLength(count)
})

const metadata = { creationTimestamp: '2026-01-01T23:00:00Z' }
const pod = (phase: string, conditions: object[], spec = {}) =>
  object(
    'v1',
    'Pod',
    'shop/web',
    { spec: { containers: [{ name: 'app' }], ...spec }, status: { phase, conditions } },
    metadata,
  )
const codesOf = (...objects: KubeObject[]) =>
  problemsOf(objects)
    .map(({ code }) => code)
    .sort()
const message =
  'pods "web" is forbidden: User "system:serviceaccount:net:agent" cannot get resource "pods" in API group ""'
const notReady = { type: 'Ready', status: 'False' }

it.each([
  ['Pending', 'PodScheduled'],
  ['Running', 'example.com/gate'],
])('finds a rejected request of a %s Pod in its condition %s', (phase, type) => {
  expect(codesOf(pod(phase, [notReady, { type, status: 'False', message }]))).toEqual(['forbidden'])
})

it.each([
  ['FailedCreatePodSandBox', '23:59', 'forbidden'],
  ['AddressFailed', '23:59', 'forbidden'],
  ['AddressFailed', '23:10', 'start'],
])('reports a Pod with a rejected request in a %s event at %s as %s', (reason, time, code) => {
  const involvedObject = { apiVersion: 'v1', kind: 'Pod', name: 'web' }
  const event = object('v1', 'Event', 'shop/event', {
    involvedObject,
    reason,
    message,
    lastTimestamp: `2026-01-01T${time}:00Z`,
  })
  expect(codesOf(pod('Pending', [notReady]), event)).toEqual([code])
})

it.each([
  ['gpu', ['scheduling', 'volume']],
  ['web', ['volume']],
])('reports an unbound PVC and the node selector pool=%s as %j', (pool, codes) => {
  const condition = {
    type: 'PodScheduled',
    status: 'False',
    message: '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims.',
  }
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }]
  expect(
    codesOf(
      pod('Pending', [condition], { nodeSelector: { pool }, volumes }),
      object(
        'v1',
        'PersistentVolumeClaim',
        'shop/data',
        { spec: {}, status: { phase: 'Pending' } },
        metadata,
      ),
      object(
        'v1',
        'Node',
        'one',
        { status: { conditions: [{ type: 'Ready', status: 'True' }] } },
        { labels: { pool: 'web' } },
      ),
    ),
  ).toEqual(codes)
})
