import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Cluster } from '../cluster/harness/index.ts'
import { type RunningApp, startGatehouse, tableViewParams } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

let cluster: Cluster
let app: RunningApp
const pods = { group: '', version: 'v1', resource: 'pods' }

beforeAll(async () => {
  cluster = sharedCluster()
  await cluster.apply(rbacObjects)
  // The user cannot list namespaces. `shop` comes from the kubeconfig context, and `payments` from settings.
  const file = cluster.userKubeconfig('team')
  const text = await readFile(file, 'utf8')
  const kubeconfig = join(cluster.dir, 'team-shop.kubeconfig')
  await writeFile(
    kubeconfig,
    text.replace(/^(\s+)cluster: (\S+)\n\s+user:/m, '$1cluster: $2\n$1namespace: shop\n$1user:'),
  )
  app = await startGatehouse({ kubeconfig })
})
afterAll(async () => {
  await app?.stop()
})

it("shows a restricted user's two namespaces and reports the denied verb, resource and scope", async () => {
  const entry = await app.openContext()
  expect(entry.namespace).toBe('shop')
  const { client } = app
  await client.call('settings.change', { namespaces: { [entry.id]: ['payments'] } })

  const clusterView = client.open('tables.view', tableViewParams(entry.id, pods))
  // Readable namespaces are probed only after the denial.
  const deniedFrame = await clusterView.until(
    ({ sources: [source] }) =>
      source?.status.phase === 'denied' && source.status.readableNamespaces.length === 2,
  )
  const status = deniedFrame.sources[0]?.status
  if (status?.phase !== 'denied') throw new Error('Expected the list to be denied')
  expect(`${status.error.message} ${status.error.resource ?? ''}`).toMatch(/list/)
  expect(`${status.error.message} ${status.error.resource ?? ''}`).toMatch(/pods/)
  expect(`${status.error.message} ${status.error.resource ?? ''}`).toMatch(
    /all namespaces|at the cluster scope/i,
  )
  expect([...status.readableNamespaces].sort()).toEqual(['payments', 'shop'])
  clusterView.close()

  const namespacedView = client.open(
    'tables.view',
    tableViewParams(entry.id, pods, { namespaces: ['shop', 'payments'] }),
  )
  const frame = await namespacedView.until(({ total }) => total === 2)
  expect(frame.rows.map(({ namespace, name }) => `${namespace}/${name}`).sort()).toEqual([
    'payments/b',
    'shop/a',
  ])
  namespacedView.close()

  const namespaceList = await client
    .open('resources.namespaces', { context: entry.id })
    .until(list => list.names.length === 2)
  expect(namespaceList.complete).toBe(false)
  expect([...namespaceList.names].sort()).toEqual(['payments', 'shop'])
})

it('picks up a newly granted permission without reconnecting', async () => {
  const entry = await app.openContext()
  const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
  const view = app.client.open('tables.view', tableViewParams(entry.id, configMaps, { namespaces: ['shop'] }))
  await view.until(({ sources }) => sources[0]?.status.phase === 'denied')
  await cluster.apply(extendedRole)
  await view.until(({ sources }) => sources[0]?.status.phase === 'live', 60_000)
  view.close()
})

const rbacObjects = ['shop', 'payments']
  .map(
    (namespace, index) => `
apiVersion: v1
kind: Namespace
metadata: {name: ${namespace}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: ${namespace}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: ${namespace}}
rules: [{apiGroups: [""], resources: [pods], verbs: [get, list, watch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader, namespace: ${namespace}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: team}]
---
apiVersion: v1
kind: Pod
metadata: {name: ${index === 0 ? 'a' : 'b'}, namespace: ${namespace}}
spec: {schedulerName: missing-scheduler, containers: [{name: main, image: "nginx:1"}]}
`,
  )
  .join('---')

const extendedRole = `
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: shop}
rules: [{apiGroups: [""], resources: [pods, configmaps], verbs: [get, list, watch]}]
`
