import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { kindInfo, kindOf } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { isUnevaluatedKind } from '#shared/network/model.ts'
import { toWorkloadInfo } from '#shared/network/workloads.ts'
import { createQueryHandler } from './queries.ts'

const readFixture = (file: string) =>
  readFileSync(join(import.meta.dirname, `../../../test/cases/${file}.yaml`), 'utf8')
const readCase = (name: string) => readFixture(`engines/network/${name}`)

function createHandler(documents: readonly string[], unreadable: readonly string[] = []) {
  const objects = [readCase('base'), ...documents].flatMap(text =>
    parseAllDocuments(text).map(item => item.toJS() as KubeObject),
  )
  const workloads = objects.filter(item => kindInfo(kindOf(item)).podTemplate).map(toWorkloadInfo)
  const webhooks = [{ webhook: 'guard', namespace: 'guard', name: 'checker', port: 443 }]
  return createQueryHandler({ objects, workloads, webhooks, unreadable })
}

const service = (app: string) =>
  `{apiVersion: v1, kind: Service, metadata: {name: proxy, namespace: shop}, spec: {selector: {app: ${app}}, ports: [{port: 80}]}}`
const workload = (kind: string, namespace: string, template: string) =>
  `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: sync, namespace: ${namespace}}, spec: {replicas: 2, template: ${template}}}`
const daemonSet = workload('DaemonSet', 'ops', '{spec: {hostNetwork: true}}')
const manifestsByCase: Record<string, readonly string[]> = {
  otherNode: [readCase('node').replaceAll('1.10', '1.11')],
  daemonSet: [daemonSet],
  replicas: [workload('Deployment', 'shop', '{metadata: {labels: {app: db}}}')],
  service: [service('db')],
  finishedBackend: [readCase('finished').replaceAll('app: client', 'app: old'), service('old')],
  statefulSet: [
    workload('StatefulSet', 'shop', '{}'),
    readCase('job').replace(
      'batch.kubernetes.io/job-name: import',
      'statefulset.kubernetes.io/pod-name: sync-1',
    ),
  ],
}

it.each([
  ['node', 'agent', 'db', '5432', 'allowed'],
  ['node', '192.168.1.10', 'db', '5432', 'allowed'],
  ['node', '192.168.1.11', 'db', '5432', 'denied'],
  ['node', 'db', 'db', '5432', 'allowed'],
  ['otherNode', 'agent', 'db', '5432', 'denied'],
  ['daemonSet', 'sync', 'db', '5432', 'partial'],
  ['replicas', 'sync', 'sync', '5432', 'partial'],
  ['service', 'client', 'proxy', '81', 'does not expose that port'],
  ['service', 'db', 'proxy', '80', 'denied'],
  ['job', 'import', '203.0.113.7', '443', 'denied'],
  ['statefulSet', 'sync', '203.0.113.7', '443', 'partial'],
  ['finished', 'report', 'db', '5432', 'denied'],
  ['finishedBackend', 'client', 'proxy', '80', 'selects no Pods.'],
  ['headless', 'client', 'shop/Service/db', '', 'allowed'],
  ['headless', 'client', 'shop/Service/db', '80', 'denied'],
  ['headless', 'client', 'shop/Service/db', '5432', 'allowed'],
  ['headless', 'client', 'moved', '5432', 'is a DNS alias'],
  ['cloud-policy', 'client', 'db', '5432', 'unknown'],
])('in the %s case, a check from %s to %s on port "%s" reports "%s"', (name, from, to, port, expected) => {
  const { check } = createHandler(manifestsByCase[name] ?? [readCase(name)])({ check: { from, to, port } })
  expect(typeof check === 'string' ? check : check?.verdict).toContain(expected)
})

it('shows a host network DaemonSet as partly allowed in the namespace and workload matrices', () => {
  const { matrix, cell } = createHandler([daemonSet])({ matrix: true, cell: { from: 'ops', to: 'shop' } })
  expect(matrix?.cells[0]?.[1]).toEqual({ all: 1, some: 1, none: 0, unknown: 0 })
  expect(cell?.cells[0]?.map(index => cell.outcomes[index]?.reachability)).toEqual(['all', 'some'])
})

it('reports unknown if a policy kind cannot be read', () => {
  const statefulSet = workload('StatefulSet', 'data', '{}')
  const query = { matrix: true, cell: { from: 'shop', to: 'data' }, peersOf: 'sync' }
  expect(
    createHandler([statefulSet, readFixture('reliability/admin-policy')])(query).matrix?.cells[1]?.[0]?.none,
  ).toBe(2)
  const { matrix, cell, peers } = createHandler([statefulSet], ['AdminNetworkPolicy'])(query)
  expect(matrix?.cells[1]?.[0]).toEqual({ all: 0, some: 0, none: 0, unknown: 2 })
  expect(cell?.cells.flat().map(index => cell.outcomes[index]?.reachability)).toEqual(['unknown', 'unknown'])
  expect(peers).toMatchObject({ sources: [{ isUncertain: true }, { isUncertain: true }] })
})

it.each([
  ['warns', '{podSelector: {}}', true],
  ['warns', '{namespaceSelector: {matchLabels: {team: nonexistent}}}', true],
  ['does not warn', '{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}', false],
  ['does not warn', '{ipBlock: {cidr: 172.16.0.0/28}}', false],
])('%s that a policy allowing only %s may block a webhook', (_, peer, canBlock) => {
  const konnectivityAgent =
    '{apiVersion: v1, kind: Pod, metadata: {name: konnectivity-agent, namespace: kube-system}}'
  const policy = readFixture('incidents/network/policy').replace('{podSelector: {}}', peer)
  const { problems } = createHandler([readFixture('incidents/network/webhook'), policy, konnectivityAgent])(
    {},
  )
  expect(problems.map(({ check }) => check)).toEqual(canBlock ? ['podsOnly'] : [])
})

it('recognizes unsupported third-party network policies by their kind', () => {
  const policies = [
    'NetworkPolicy',
    'FQDNNetworkPolicy',
    'ApplicationNetworkPolicy',
    'EgressFirewall',
    'SecurityGroupPolicy',
  ]
  const others = ['ClusterPolicy', 'NetworkPolicyStats', 'SriovNetworkNodePolicy', 'BackendTLSPolicy']
  expect([...policies, ...others].filter(kind => isUnevaluatedKind({ group: 'example.test', kind }))).toEqual(
    policies,
  )
})
