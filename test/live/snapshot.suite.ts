/** When loaded with a real server's objects, the in-memory API server must give the same responses. */
import { readFile } from 'node:fs/promises'
import { request as httpRequest } from 'node:http'
import { request as httpsRequest } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { createSnapshotServer, type SnapshotServer } from '#main/offline/simulator/server/index.ts'
import { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { dryRunCases, normalizeResponse, type RawResponse, type WriteRequest } from './dryRunCases.ts'
import { loadSample } from './sampleOnCluster.ts'
import { sharedCluster } from './sharedCluster.ts'

type Query = (path: string, accept?: string, body?: object) => Promise<RawResponse>
type SendWrite = (write: WriteRequest) => Promise<RawResponse>

const tableAccept = 'application/json;as=Table;v=v1;g=meta.k8s.io'
const metadataAccept = 'application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io'
const discoveryAccept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'

let cluster: Cluster
let server: SnapshotServer
let queryReal: Query
let querySnapshot: Query
let sendReal: SendWrite
let sendSnapshot: SendWrite

/** A resource to compare, at a version that the in-memory server serves. */
interface ComparedResource {
  readonly basePath: string
  readonly group: string
  readonly resource: string
}
let comparedResources: readonly ComparedResource[] = []

/** The resourceVersion of each object when it was copied. */
const copiedVersions = new Map<string, string>()

beforeAll(async () => {
  cluster = sharedCluster()
  const connection = await connect(cluster)
  queryReal = (path, accept = 'application/json', body) =>
    request(connection.open, path, { ...connection.headers, accept }, body)
  sendReal = write => sendWrite(connection.open, write, connection.headers)
  await loadSample(cluster)
  const socketPath = join(tmpdir(), `gatehouse-compare-${process.pid}.sock`)
  const store = new SnapshotStore()
  // Matches the user that sends the requests to the real server.
  const user = { username: 'admin', groups: ['system:masters', 'system:authenticated'] }
  server = createSnapshotServer(store, { user, dryRuns: { webhooks: new Map() } })
  await server.listen(socketPath)
  const open: OpenRequest = options => httpRequest({ socketPath, ...options })
  querySnapshot = (path, accept = 'application/json', body) => request(open, path, { accept }, body)
  sendSnapshot = write => sendWrite(open, write, {})
  await copyObjects(store)
})
afterAll(async () => {
  await server?.close()
})

interface Connection {
  readonly open: OpenRequest
  readonly headers: Record<string, string>
}

async function connect({ tokenKubeconfig, caPem, server: address }: Cluster): Promise<Connection> {
  const { users } = parse(await readFile(tokenKubeconfig, 'utf8')) as {
    readonly users: readonly { readonly user: { readonly token: string } }[]
  }
  const { hostname, port } = new URL(address)
  return {
    open: options => httpsRequest({ hostname, port, ca: caPem, ...options }),
    headers: { authorization: `Bearer ${users[0]?.user.token}` },
  }
}

interface RequestOptions {
  readonly path: string
  readonly method: string
  readonly headers: Record<string, string>
}

type OpenRequest = (options: RequestOptions) => ReturnType<typeof httpRequest>

function sendWrite(
  open: OpenRequest,
  write: WriteRequest,
  headers: Record<string, string>,
): Promise<RawResponse> {
  const { method, path, body, type = 'application/json', headers: extraHeaders = {} } = write
  const text = body === undefined || typeof body === 'string' ? body : JSON.stringify(body)
  // Set explicitly, because Node.js assumes that a DELETE request has no body.
  const bodyHeaders = { 'content-type': type, 'content-length': String(Buffer.byteLength(text ?? '')) }
  const allHeaders = { ...headers, ...extraHeaders, ...(text === undefined ? {} : bodyHeaders) }
  return sendRequest(open, { path, method, headers: allHeaders }, text)
}

function request(
  open: OpenRequest,
  path: string,
  headers: Record<string, string>,
  body?: object,
): Promise<RawResponse> {
  const method = body === undefined ? 'GET' : 'POST'
  const allHeaders = body === undefined ? headers : { ...headers, 'content-type': 'application/json' }
  return sendRequest(
    open,
    { path, method, headers: allHeaders },
    body === undefined ? undefined : JSON.stringify(body),
  )
}

function sendRequest(
  open: OpenRequest,
  options: RequestOptions,
  body: string | undefined,
): Promise<RawResponse> {
  return new Promise((resolve, reject) => {
    const request = open(options)
    request.on('error', reject)
    request.on('response', response => {
      let text = ''
      response.setEncoding('utf8')
      response.on('data', (chunk: string) => {
        text += chunk
      })
      response.on('end', () => resolve({ status: response.statusCode ?? 0, headers: response.headers, text }))
    })
    request.end(body)
  })
}

const parseBody = <T>({ text }: RawResponse): T => JSON.parse(text) as T

interface List {
  readonly kind: string
  readonly apiVersion: string
  readonly items: readonly KubeObject[]
}

/** Copies all objects of the kinds that the in-memory server serves, starting with CRDs. */
async function copyObjects(store: SnapshotStore): Promise<void> {
  const crds: ComparedResource = {
    basePath: '/apis/apiextensions.k8s.io/v1',
    group: 'apiextensions.k8s.io',
    resource: 'customresourcedefinitions',
  }
  await copyResource(store, crds)
  const groups = [
    ...parseBody<Discovery>(await querySnapshot('/api', discoveryAccept)).items,
    ...parseBody<Discovery>(await querySnapshot('/apis', discoveryAccept)).items,
  ]
  comparedResources = groups.flatMap(({ metadata: { name = '' }, versions }) =>
    versions.flatMap(({ version, resources }) =>
      resources
        .filter(({ verbs, resource }) => verbs.includes('watch') && resource !== 'customresourcedefinitions')
        .map(({ resource }) => ({
          basePath: name === '' ? `/api/${version}` : `/apis/${name}/${version}`,
          group: name,
          resource,
        })),
    ),
  )
  for (const kind of comparedResources) await copyResource(store, kind)
}

async function copyResource(
  store: SnapshotStore,
  { basePath, group, resource }: ComparedResource,
): Promise<void> {
  const { kind, apiVersion, items } = parseBody<List>(await queryReal(`${basePath}/${resource}`))
  for (const item of items) {
    const { namespace = '', name, resourceVersion = '' } = item.metadata
    copiedVersions.set(`${basePath}/${resource}/${namespace}/${name}`, resourceVersion)
    store.load({ group, resource }, { ...item, apiVersion, kind: kind.replace(/List$/, '') })
  }
}

interface Discovery {
  readonly items: readonly {
    readonly metadata: { readonly name?: string }
    readonly versions: readonly {
      readonly version: string
      readonly resources: readonly { readonly resource: string; readonly verbs: readonly string[] }[]
    }[]
  }[]
}

interface TableRow {
  readonly cells: readonly unknown[]
  readonly conditions?: unknown
  readonly object: KubeObject | null
}

interface Table {
  readonly columnDefinitions: readonly object[] | null
  /** Null in some tables without rows. */
  readonly rows: readonly TableRow[] | null
}

const durationPattern = /^(\d+[ydhms]){1,2}$/
/** Masks ages, because the two servers compute them at different times. */
const withoutAges = (cell: unknown): unknown =>
  typeof cell !== 'string'
    ? cell
    : durationPattern.test(cell)
      ? 'AGE'
      : cell.replace(/\((\d+[ydhms]){1,2} ago\)/, '(AGE ago)')

const rowsByName = ({ rows }: Table) =>
  new Map(
    (rows ?? []).map(({ cells, conditions, object }) => [
      `${object?.metadata.namespace ?? ''}/${object?.metadata.name}`,
      { cells: cells.map(withoutAges), conditions, version: object?.metadata.resourceVersion },
    ]),
  )

it('returns the same table columns and cells as the real server for every kind', async () => {
  const mismatches: object[] = []
  let rowCount = 0
  let kindCount = 0
  for (const { basePath, resource } of comparedResources) {
    const expected = parseBody<Table>(await queryReal(`${basePath}/${resource}`, tableAccept))
    const actual = parseBody<Table>(await querySnapshot(`${basePath}/${resource}`, tableAccept))
    expect(actual.columnDefinitions, resource).toEqual(expected.columnDefinitions)
    if ((actual.rows ?? []).length === (expected.rows ?? []).length)
      expect(actual.rows === null, `${resource}: null for no rows`).toBe(expected.rows === null)
    const expectedRows = rowsByName(expected)
    for (const [name, row] of rowsByName(actual)) {
      const expectedRow = expectedRows.get(name)
      // Skip objects that changed on the real cluster after they were copied.
      if (
        expectedRow === undefined ||
        expectedRow.version !== copiedVersions.get(`${basePath}/${resource}/${name}`)
      )
        continue
      if (
        JSON.stringify(row.cells) !== JSON.stringify(expectedRow.cells) ||
        JSON.stringify(row.conditions) !== JSON.stringify(expectedRow.conditions)
      )
        mismatches.push({
          resource,
          name,
          actual: [row.cells, row.conditions],
          expected: [expectedRow.cells, expectedRow.conditions],
        })
      rowCount++
    }
    if ((actual.rows ?? []).length > 0) kindCount++
  }
  console.log(`compared ${rowCount} rows of ${kindCount} kinds`)
  expect(mismatches).toEqual([])
  expect(kindCount).toBeGreaterThan(25)
  expect(rowCount).toBeGreaterThan(100)
})

describe('discovery', () => {
  it('describes each group-version as the real server does', async () => {
    for (const basePath of new Set(comparedResources.map(kind => kind.basePath))) {
      const expected = parseBody<{ readonly resources: readonly object[] }>(await queryReal(basePath))
      const actual = parseBody<{ readonly resources: readonly object[] }>(await querySnapshot(basePath))
      const withoutHash = expected.resources.map(resource => ({ ...resource, storageVersionHash: undefined }))
      const sortByJson = (list: readonly object[]) =>
        [...list].sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)))
      expect({ ...actual, resources: sortByJson(actual.resources) }, basePath).toEqual({
        ...expected,
        resources: sortByJson(withoutHash.map(entry => JSON.parse(JSON.stringify(entry)) as object)),
      })
    }
  })

  it('serves aggregated discovery with the same content type and an ETag', async () => {
    for (const request of [queryReal, querySnapshot]) {
      const { headers, text } = await request('/apis', discoveryAccept)
      expect(headers['content-type']).toBe(discoveryAccept)
      expect(headers.etag).toMatch(/^"[0-9A-F]{128}"$/)
      expect(JSON.parse(text)).toMatchObject({
        kind: 'APIGroupDiscoveryList',
        apiVersion: 'apidiscovery.k8s.io/v2',
      })
    }
  })
})

interface WatchEvent {
  readonly type: string
  readonly object: {
    readonly kind: string
    readonly metadata?: { readonly annotations?: object }
    readonly columnDefinitions?: unknown
    readonly rows?: readonly { readonly cells: readonly unknown[]; readonly object: KubeObject }[]
  }
}

/** Ignores the fields of non-table bookmarks, where the real server includes empty Go structs. */
const fieldNames = (type: string, object: object): readonly string[] =>
  type === 'BOOKMARK' && !('rows' in object) ? [] : Object.keys(object).sort()

/** Reduces a watch response to the comparable parts of each event. */
const summarizeEvents = ({ text }: RawResponse) =>
  text
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as WatchEvent)
    .map(({ type, object }) => ({
      type,
      kind: object.kind,
      columns: object.columnDefinitions,
      cells: object.rows?.[0]?.cells.map(withoutAges),
      annotations: object.rows?.[0]?.object.metadata.annotations ?? object.metadata?.annotations,
      fields: fieldNames(type, object),
    }))

const watchListQuery =
  'watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&timeoutSeconds=1'

// Concurrent, because each waits for the end of two watches.
it.concurrent.each([
  ['a table', tableAccept, watchListQuery],
  ['metadata', metadataAccept, watchListQuery],
  ['objects', 'application/json', watchListQuery],
  [
    'a table, without bookmarks',
    tableAccept,
    'watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&timeoutSeconds=1',
  ],
  ['a table, without sendInitialEvents', tableAccept, 'watch=1&timeoutSeconds=1'],
])('sends the same watch events as the real server (%s)', async (_, accept, query) => {
  const readEvents = async (request: Query, path: string) => {
    const response = await request(`${path}?${query}`, accept)
    // Ignore bookmarks after the initial events, because their timing is arbitrary.
    const isPeriodicBookmark = ({ type, annotations }: ReturnType<typeof summarizeEvents>[number]): boolean =>
      type === 'BOOKMARK' && !JSON.stringify(annotations ?? {}).includes('initial-events-end')
    return response.text === '' ? [] : summarizeEvents(response).filter(line => !isPeriodicBookmark(line))
  }
  // Initial events are unordered, and only the first one has the column definitions.
  const sortEvents = (list: ReturnType<typeof summarizeEvents>) =>
    list.map(({ columns: _, ...line }) => JSON.stringify(line)).sort()
  const paths = [
    '/api/v1/namespaces/shop/services',
    '/apis/policy.lanternfish.example/v1/replicalimits',
    '/api/v1/namespaces/kube-public/pods',
  ]
  const results = paths.map(
    async path => [path, await readEvents(querySnapshot, path), await readEvents(queryReal, path)] as const,
  )
  for (const [path, actual, expected] of await Promise.all(results)) {
    expect(sortEvents(actual), path).toEqual(sortEvents(expected))
    expect(actual.map(({ columns }) => columns)).toEqual(expected.map(({ columns }) => columns))
  }
})

interface Status {
  readonly code: number
  readonly reason: string
  readonly message: string
  readonly details?: object
}

it.each([
  ['/api/v1/widgets', 'application/json'],
  ['/apis/apps/v1/widgets', 'application/json'],
  ['/api/v1/namespaces/shop/configmaps/none', 'application/json'],
  ['/apis/apps/v1/namespaces/shop/deployments/none', 'application/json'],
  ['/api/v1/nodes/x/unknown', 'application/json'],
  ['/api/v1/pods?fieldSelector=spec.unknown=x', 'application/json'],
  ['/api/v1/pods?limit=abc', 'application/json'],
  ['/api/v1/pods?resourceVersion=abc', 'application/json'],
  ['/api/v1/pods?resourceVersion=99999999', 'application/json', 'message'],
  ['/api/v1/pods?resourceVersionMatch=Exact', 'application/json'],
  ['/api/v1/pods?watch=1&sendInitialEvents=true', 'application/json'],
  ['/api/v1/pods?includeObject=Everything', tableAccept],
  ['/api/v1/pods?labelSelector=%21%21', 'application/json', 'message'],
  ['/api/v1/pods?continue=abc', 'application/json', 'message'],
  ['/api/v1/pods', 'text/csv', 'message'],
  ['/api/v1/pods', metadataAccept, 'message'],
])(
  'returns the same error as the real server for %s (Accept: %s)',
  async (path, accept, ignoredField = '') => {
    const comparableFields = ({ code, reason, message, details }: Status) => ({
      code,
      reason,
      ...(ignoredField === 'message' ? {} : { message, details: details ?? {} }),
    })
    const actual = await querySnapshot(path, accept)
    const expected = await queryReal(path, accept)
    expect(actual.status).toBe(expected.status)
    expect(comparableFields(parseBody<Status>(actual))).toEqual(comparableFields(parseBody<Status>(expected)))
  },
)

it.each(['/apis/unknown.example/v1/things', '/unknown', '/apis/unknown.example'])(
  'returns the same not-found response for %s',
  async path => {
    const [actual, expected] = [await querySnapshot(path), await queryReal(path)]
    expect([actual.status, actual.text]).toEqual([expected.status, expected.text])
  },
)

it('paginates with the same page sizes and remaining counts', async () => {
  for (const query of ['limit=2', 'limit=2&labelSelector=team', 'limit=100']) {
    const path = `/api/v1/namespaces/shop/services?${query}`
    const fetchCounts = async (request: Query) => {
      const list = parseBody<{
        readonly items: readonly object[]
        readonly metadata: { readonly continue?: string; readonly remainingItemCount?: number }
      }>(await request(path))
      return [list.items.length, list.metadata.continue !== undefined, list.metadata.remainingItemCount]
    }
    expect(await fetchCounts(querySnapshot), query).toEqual(await fetchCounts(queryReal))
  }
})

it('selectors match the same objects', async () => {
  for (const query of [
    'labelSelector=team',
    'labelSelector=app.kubernetes.io/name in (web,cart)',
    'labelSelector=!team',
    'labelSelector=team!=shop',
    'fieldSelector=metadata.name=web',
    'fieldSelector=metadata.namespace!=shop',
    'fieldSelector=spec.type=LoadBalancer',
  ]) {
    const path = `/api/v1/services?${encodeURI(query)}`
    const fetchNames = async (request: Query) =>
      parseBody<List>(await request(path)).items.map(
        ({ metadata }) => `${metadata.namespace}/${metadata.name}`,
      )
    expect(await fetchNames(querySnapshot), query).toEqual(await fetchNames(queryReal))
  }
})

describe('dry runs', () => {
  for (const [title, write, ignoredField = ''] of dryRunCases)
    it(title, async () => {
      const expected = normalizeResponse(await sendReal(write), ignoredField)
      expect(normalizeResponse(await sendSnapshot(write), ignoredField)).toEqual(expected)
    })
})
