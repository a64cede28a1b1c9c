import { afterAll, beforeAll, expect, it } from 'vitest'
import { kindInfo, kindInfoForResource, starterManifest } from '#shared/kinds/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { type RunningApp, startGatehouse, tableViewParams } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

let cluster: Cluster
let adminApp: RunningApp
let teamApp: RunningApp

beforeAll(async () => {
  cluster = sharedCluster()
  // The namespace is named "123" to check that starter manifests quote numeric names.
  await cluster.apply(fixtureManifest)
  adminApp = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  teamApp = await startGatehouse({ kubeconfig: cluster.userKubeconfig('team') })
})
afterAll(async () => {
  await adminApp?.stop()
  await teamApp?.stop()
})

it('the API server accepts every starter manifest, and registered plurals resolve to their kinds', async () => {
  const { id } = await adminApp.openContext()
  const { resources } = await adminApp.client
    .open('resources.discovery', { context: id })
    .until(({ readAt }) => readAt > 0)
  const preferred = resources.filter(kind => kind.preferred)
  for (const kind of preferred.filter(resource => kindInfo(resource).navGroup !== 'More'))
    expect(kindInfoForResource(kind)?.kind).toBe(kind.kind)
  const kinds = preferred.filter(
    kind => kindInfo(kind).starterYaml !== undefined || ['Namespace', 'ServiceAccount'].includes(kind.kind),
  )
  expect(kinds.length).toBeGreaterThanOrEqual(27)
  const input = kinds.map(kind => starterManifest(kind, '123')).join('---\n')
  const result = await cluster.kubectl(
    ['create', '-n', '123', '--dry-run=server', '--validate=strict', '-f', '-'],
    {
      input,
    },
  )
  expect(result).toMatchObject({ code: 0, stderr: '' })
  // The ValidatingAdmissionPolicy starter manifest also contains a binding.
  expect(result.stdout.trim().split('\n')).toHaveLength(kinds.length + 1)
})

it('a list row shows a rollout whose Pods the API server rejects', async () => {
  const { id } = await adminApp.openContext()
  const deployments = { group: 'apps', version: 'v1', resource: 'deployments' }
  const stream = adminApp.client.open(
    'tables.view',
    tableViewParams(id, deployments, { namespaces: ['123'] }),
  )
  const { rows } = await stream.until(frame => frame.rows[0]?.health?.reason === 'FailedCreate', 60_000)
  expect(rows[0]?.health).toEqual({ state: 'degraded', reason: 'FailedCreate', ready: '0/1' })
  stream.close()
})

it('access reviews report what the user can do', async () => {
  const { id } = await teamApp.openContext()
  const pod = { group: '', resource: 'pods', subresource: '', namespace: '123', name: 'web' }
  const checks = [
    { ...pod, verb: 'get', subresource: 'log' },
    { ...pod, verb: 'get', subresource: 'log', namespace: 'default' },
    { ...pod, verb: 'delete' },
  ]
  expect(await teamApp.client.call('tables.access', { context: id, checks })).toEqual([true, false, false])
})

const fixtureManifest = `
apiVersion: v1
kind: Namespace
metadata: {name: "123"}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: "123"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: logs, namespace: "123"}
rules: [{apiGroups: [""], resources: [pods/log], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: logs, namespace: "123"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: logs}
subjects: [{kind: User, name: team}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: rejected, namespace: "123"}
spec:
  selector: {matchLabels: {app: rejected}}
  template:
    metadata: {labels: {app: rejected}}
    spec: {serviceAccountName: missing, containers: [{name: main, image: "nginx:1"}]}
`
