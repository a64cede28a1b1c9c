import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Discovery, SourcePhase } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { referenceOperations } from './apiReference.ts'
import { reportFigure } from './figures.ts'
import { type RunningApp, startGatehouse, tableViewParams } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

let cluster: Cluster
let app: RunningApp
let context: string
let discovery: Discovery

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  context = (await app.openContext()).id
  discovery = await app.client.open('resources.discovery', { context }).until(({ readAt }) => readAt > 0)
})
afterAll(async () => {
  await app?.stop()
})

const nameOf = ({ group, version, resource }: ResourceInfo): string =>
  `${resource}.${version}.${group || 'core'}`

/** Lists a resource and opens its first object, if its verbs allow. Returns an error message or null. */
async function checkResource(info: ResourceInfo): Promise<string | null> {
  const supports = (verb: string): boolean => info.verbs.includes(verb)
  if (!supports('list') && !supports('get'))
    return supports('create') ? null : `no supported verb: ${info.verbs}`
  if (!supports('list')) return null
  const view = app.client.open('tables.view', tableViewParams(context, info))
  try {
    const settledPhases: readonly SourcePhase['phase'][] = [
      'live',
      'failed',
      'denied',
      'kindNotFound',
      'loginNeeded',
    ]
    const frame = await view.until(({ sources }) =>
      sources.every(({ status }) => settledPhases.includes(status.phase)),
    )
    const status = frame.sources[0]?.status
    if (status?.phase !== 'live') return `unexpected list status: ${JSON.stringify(status)}`
    // A watch sends column definitions with the first row, so an empty list has none.
    if (frame.total > 0 && frame.columns.length === 0) return 'the list has no columns'
    const [key] = frame.keys
    const row = frame.rows.find(candidate => candidate.key === key)
    return row === undefined || !supports('get') ? null : await checkObject(info, row.namespace, row.name)
  } finally {
    view.close()
  }
}

async function checkObject(info: ResourceInfo, namespace: string, name: string): Promise<string | null> {
  const { group, version, resource } = info
  const ref = { resource: { group, version, resource }, namespace, name }
  const stream = app.client.open('objects.watch', { context, ref })
  try {
    const state = await stream.until(({ status }) => status.phase !== 'loading')
    if (state.status.phase !== 'live') return `unexpected status for ${name}: ${JSON.stringify(state.status)}`
    return state.object?.metadata.name === name && state.object.kind === info.kind
      ? null
      : 'received a different object'
  } finally {
    stream.close()
  }
}

it('lists, watches and opens every discovered resource that supports it', async () => {
  const failures: string[] = []
  for (const info of discovery.resources) {
    const failure = await checkResource(info).catch((error: Error) => error.message)
    if (failure !== null) failures.push(`${nameOf(info)}: ${failure}`)
  }
  const total = discovery.resources.length
  reportFigure('resources', `${total - failures.length}/${total}`, 'kinds', 'all')
  expect(failures).toEqual([])
  expect(discovery.failures).toEqual([])
})

it('discovers every resource that kubectl lists', async () => {
  const apiResources = await cluster.kubectl(['api-resources', '--no-headers', '-o', 'name'])
  const names = apiResources.stdout.trim().split('\n')
  const discovered = new Set(
    discovery.resources.map(({ group, resource }) => (group === '' ? resource : `${resource}.${group}`)),
  )
  reportFigure(
    'resources.kubectl',
    `${names.filter(name => discovered.has(name)).length}/${names.length}`,
    'kinds',
    'all',
  )
  expect(names.filter(name => !discovered.has(name))).toEqual([])
})

it.skipIf(referenceOperations.length === 0)('discovers every resource of the API reference', () => {
  const expected = new Set<string>()
  for (const [group = '', version = '', resource = '', subresource = ''] of referenceOperations) {
    // The `{path}` suffix of a proxy is not a separate subresource.
    expected.add([group, version, resource, subresource.replace('/{path}', '')].join('/'))
  }
  const discovered = new Set(
    discovery.resources.flatMap(({ group, version, resource, subresources }) => [
      [group, version, resource, ''].join('/'),
      ...subresources.map(({ name }) => [group, version, resource, name].join('/')),
    ]),
  )
  const missing = [...expected].filter(key => !discovered.has(key))
  reportFigure(
    'resources.reference',
    `${expected.size - missing.length}/${expected.size}`,
    'resources',
    'all',
  )
  expect(missing).toEqual([])
})

it('discovers and lists a new CRD without reconnecting', async () => {
  const stream = app.client.open('resources.discovery', { context })
  await stream.until(({ resources }) => resources.length > 0)
  await cluster.apply(crdYaml)
  await stream.until(({ resources }) => resources.some(({ resource }) => resource === 'lanterns'))
  await cluster.apply(customResourceYaml)
  const view = app.client.open(
    'tables.view',
    tableViewParams(context, { group: 'example.com', version: 'v1', resource: 'lanterns' }),
  )
  const frame = await view.until(({ total }) => total === 1)
  expect(frame.rows[0]?.name).toBe('north')
  expect(frame.columns.map(({ name }) => name)).toContain('Oil')
  view.close()
  stream.close()
})

const crdYaml = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: lanterns.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: lanterns, singular: lantern, kind: Lantern, shortNames: [lan]}
  versions:
  - name: v1
    served: true
    storage: true
    additionalPrinterColumns: [{name: Oil, type: string, jsonPath: .spec.oil}]
    schema:
      openAPIV3Schema:
        type: object
        properties: {spec: {type: object, properties: {oil: {type: string}}}}
`
const customResourceYaml = `
apiVersion: example.com/v1
kind: Lantern
metadata: {name: north, namespace: default}
spec: {oil: whale}
`
