import { Buffer } from 'node:buffer'
import { describe, expect, test } from 'vitest'
import { Decoder, type WatchEvent } from './decode.ts'
import { LineSplitter, LineTooLong } from './lines.ts'
import type { WatchFormat } from './types.ts'

const target = {
  resource: { group: 'apps', version: 'v1', resource: 'deployments' },
  namespace: '',
  labelSelector: '',
  fieldSelector: '',
}
const decode = (value: unknown, format: WatchFormat = 'table'): WatchEvent[] => [
  ...new Decoder(format, target, 'Deployment').decodeEvents(
    Buffer.from(typeof value === 'string' ? value : JSON.stringify(value)),
  ),
]
const table = (metadata: unknown, cells: unknown = ['web']) => ({
  kind: 'Table',
  apiVersion: 'meta.k8s.io/v1',
  metadata: {},
  columnDefinitions: null,
  rows: [{ cells, object: { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata } }],
})
const managedFields = [
  { manager: 'kubectl', fieldsV1: { 'f:metadata': { 'f:labels': { '.': {}, 'f:app': {} } } } },
]

describe('rows', () => {
  const expected = {
    namespace: 'shop',
    name: 'web',
    uid: 'u',
    version: '7',
    created: Date.parse('2026-01-01T00:00:00Z'),
    deleting: false,
  }
  const metadata = {
    name: 'web',
    namespace: 'shop',
    uid: 'u',
    resourceVersion: '7',
    creationTimestamp: '2026-01-01T00:00:00Z',
  }

  // Most fields follow managedFields here, so a naive fast path would lose them.
  const { name, ...others } = metadata
  const reorderedMetadata = { name, managedFields, ...others }

  test.each([
    ['last, as the API server sends it', { ...metadata, managedFields }],
    ['before the name and UID', { labels: {}, managedFields, ...metadata }],
    ['in the middle', { generation: 1, managedFields, ...metadata, labels: {} }],
    ['before another array', { labels: {}, ...reorderedMetadata, ownerReferences: [{ uid: 'o' }] }],
    ['also mentioned in a label value', { ...metadata, labels: { a: ',"managedFields":[' }, managedFields }],
    ['absent', metadata],
    ['empty', { ...metadata, managedFields: [] }],
  ])('decode identically when managedFields is %s', (_label, rowMetadata) => {
    expect(decode({ type: 'ADDED', object: table(rowMetadata) })).toMatchObject([
      { type: 'put', item: { ...expected, cells: ['web'] } },
    ])
  })

  test('are flagged when the object is being deleted', () => {
    const [event] = decode({
      type: 'MODIFIED',
      object: table({ ...metadata, deletionTimestamp: '2026-01-02T00:00:00Z' }),
    })
    expect(event).toMatchObject({ item: { deleting: true } })
  })

  test('are preceded by their column definitions', () => {
    const object = {
      ...table(metadata),
      columnDefinitions: [{ name: 'Name', type: 'string', priority: 0 }, 'not a column'],
    }
    expect(decode({ type: 'ADDED', object })[0]).toEqual({
      type: 'columns',
      columns: [{ name: 'Name', type: 'string', description: '', priority: 0 }],
    })
  })

  test('are generated if the server does not return a Table', () => {
    const events = decode({ type: 'ADDED', object: { kind: 'Deployment', apiVersion: 'apps/v1', metadata } })
    expect(events).toMatchObject([
      { type: 'columns', columns: [{ name: 'Name' }, { name: 'Age' }] },
      { type: 'put', item: { cells: ['web', '2026-01-01T00:00:00Z'] } },
    ])
  })
})

test('gives metadata objects the requested kind and leaves full objects unchanged', () => {
  const metadata = { name: 'web', managedFields }
  const partialObject = { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata }
  expect(decode({ type: 'ADDED', object: partialObject }, 'metadata')).toMatchObject([
    { item: { object: { kind: 'Deployment', apiVersion: 'apps/v1', metadata: { name: 'web' } } } },
  ])
  expect(decode({ type: 'ADDED', object: partialObject }, 'metadata')).not.toMatchObject([
    { item: { object: { metadata: { managedFields } } } },
  ])
  const fullObject = { kind: 'Deployment', apiVersion: 'apps/v1', metadata, spec: {} }
  expect(decode({ type: 'ADDED', object: fullObject }, 'objects')).toMatchObject([
    { item: { object: fullObject } },
  ])
})

test('reads the columns from the bookmark of an empty list', () => {
  const object = {
    ...table({ resourceVersion: '9', annotations: { 'k8s.io/initial-events-end': 'true' } }),
    columnDefinitions: [{ name: 'Name', type: 'string', description: 'Object name', priority: 0 }],
  }
  expect(decode({ type: 'BOOKMARK', object })).toMatchObject([
    { type: 'columns', columns: [{ name: 'Name' }] },
    { type: 'bookmark', version: '9', endsInitialEvents: true },
  ])
})

test.each([
  [
    'a Table row',
    table({ resourceVersion: '9', annotations: { 'k8s.io/initial-events-end': 'true' } }),
    '9',
    true,
  ],
  ['a Table row without the annotation', table({ resourceVersion: '9' }), '9', false],
  ['a plain object', { kind: 'Deployment', metadata: { resourceVersion: '9' } }, '9', false],
  ['an empty object', {}, '', false],
])('reads the bookmark version from %s', (_label, object, version, endsInitialEvents) => {
  expect(decode({ type: 'BOOKMARK', object })).toEqual([{ type: 'bookmark', version, endsInitialEvents }])
})

test('decodes the Status of an ERROR event', () => {
  const object = { kind: 'Status', code: 410, reason: 'Expired', message: 'too old' }
  expect(decode({ type: 'ERROR', object })).toEqual([
    { type: 'error', error: { kind: 'gone', status: 410, reason: 'Expired', message: 'too old' } },
  ])
})

test.each([
  '{',
  '[]',
  '1',
  'null',
  '{"type":"ADDED"}',
  '{"type":"ADDED","object":null}',
  '{"type":"ADDED","object":{}}',
  '{"type":"ADDED","object":{"kind":"Table","rows":[null]}}',
  '{"type":"ADDED","object":{"kind":"Table","rows":[{"cells":[],"object":{"metadata":{"name":3}}}]}}',
  '{"type":7,"object":{}}',
  '{"type":"GONE","object":{}}',
])('reports %s as malformed', line => {
  expect(decode(line).at(-1)).toMatchObject({ type: 'malformed' })
})

test.each([null, 1, [], {}, { kind: 'Status' }, { items: 7 }])('rejects %j as a list', response => {
  expect(new Decoder('table', target, '').decodePage(response)).toBeNull()
})

test('a list whose items are null is empty', () => {
  const page = new Decoder('objects', target, '').decodePage({
    kind: 'List',
    metadata: { resourceVersion: '3' },
    items: null,
  })
  expect(page).toMatchObject({ items: [], version: '3', continue: '', remaining: null })
})

describe('LineSplitter', () => {
  const text = '{"a":"ä€😀"}\n\n{"b":1}\nrest'
  const bytes = Buffer.from(text)

  test('yields the same lines at any chunk size', () => {
    for (let size = 1; size <= bytes.length; size++) {
      const splitter = new LineSplitter()
      const lines: string[] = []
      for (let start = 0; start < bytes.length; start += size)
        for (const line of splitter.push(bytes.subarray(start, start + size)))
          lines.push(line.toString('utf8'))
      expect(lines).toEqual(['{"a":"ä€😀"}', '{"b":1}'])
      expect(splitter.flush().toString('utf8')).toBe('rest')
    }
  })

  test('throws if a line exceeds the limit', () => {
    const splitter = new LineSplitter(100)
    expect([...splitter.push(Buffer.alloc(60, 'a'))]).toEqual([])
    expect(() => [...splitter.push(Buffer.alloc(60, 'a'))]).toThrow(LineTooLong)
  })
})
