import { describe, expect, it } from 'vitest'
import { formatAge, type KubeObject } from '#shared/kube/index.ts'
import { Catalog } from '../catalog/catalog.ts'
import { SnapshotStore } from '../store/index.ts'
import { buildCustomTable } from './custom.ts'

const second = 1000
const minute = 60 * second
const hour = 60 * minute
const day = 24 * hour

it.each([
  [-5 * second, '<invalid>'],
  [-0.5 * second, '0s'],
  [0, '0s'],
  [119 * second, '119s'],
  [120 * second, '2m'],
  [9 * minute + 59 * second, '9m59s'],
  [10 * minute + 30 * second, '10m'],
  [179 * minute, '179m'],
  [3 * hour, '3h'],
  [7 * hour + 59 * minute, '7h59m'],
  [8 * hour + 59 * minute, '8h'],
  [47 * hour, '47h'],
  [48 * hour, '2d'],
  [7 * day + 23 * hour, '7d23h'],
  [8 * day, '8d'],
  [729 * day, '729d'],
  [730 * day, '2y'],
  [800 * day, '2y70d'],
  [8 * 365 * day, '8y'],
])('formats %d ms as %s', (milliseconds, expected) => {
  expect(formatAge(milliseconds)).toBe(expected)
})

describe('printer column JSONPath', () => {
  const object = {
    apiVersion: 'example.com/v1',
    kind: 'Bucket',
    metadata: { name: 'a', annotations: { 'crossplane.io/external-name': 'external' } },
    spec: {
      list: [
        { name: 'a', value: 1 },
        { name: 'b', value: 2 },
      ],
      'dotted.key': 'dotted',
      nullField: null,
    },
    status: {
      conditions: [
        { type: 'Ready', status: 'True' },
        { type: 'Other', status: 'False' },
      ],
    },
  }
  it.each([
    ['.spec.list[0].name', 'a'],
    ['.spec.list[-1].name', 'b'],
    ['.spec.list[*].value', '1'],
    ['.spec.list[?(@.value==2)].name', 'b'],
    ['.metadata.annotations.crossplane\\.io/external-name', 'external'],
    ["{.spec['dotted.key']}", 'dotted'],
    ['.spec.dotted\\.key', 'dotted'],
    ['.status.conditions[?(@.type=="Ready")].status', 'True'],
    [`.status.conditions[?(@.type!='Ready')].status`, 'False'],
    ['.spec.nullField', null],
    ['.spec.absent.deeper', null],
    ['.spec.list[5].name', null],
    ['.spec..name', 'a'],
    ['.constructor', null],
  ])('evaluates %s to %j', (path, expected) => {
    const column = { name: 'Value', type: 'string', format: '', description: '', priority: 0 }
    const { print } = buildCustomTable({ additionalPrinterColumns: [{ ...column, jsonPath: path }] }, column)
    expect(print(object, 0)).toEqual([expected])
  })
})

const malformedValues = [null, undefined, 0, 'text', true, [], {}, [null], [[1]], { a: null }]

describe('malformed objects', () => {
  const catalog = new Catalog(new SnapshotStore())
  const resources = catalog.groups.flatMap(({ metadata, versions }) =>
    versions.flatMap(({ version, resources }) =>
      resources.map(({ resource }) => catalog.find(metadata.name ?? '', version, resource)),
    ),
  )

  it('prints one cell per column for every watchable kind', () => {
    for (const resource of resources) {
      if (resource === null || !resource.verbs.includes('watch')) continue
      for (const value of malformedValues) {
        const object = {
          metadata: { name: 'x', creationTimestamp: value, ownerReferences: [] },
          kind: resource.kind,
          spec: value,
          status: value,
          webhooks: value,
          data: value,
          subsets: value,
          endpoints: value,
          ports: value,
          subjects: value,
          roleRef: value,
          involvedObject: value,
          source: value,
          series: value,
        } as unknown as KubeObject
        const cells = resource.print(object, 0)
        // The API server returns an extra cell for IPAddresses.
        if (resource.resource !== 'ipaddresses')
          expect(cells.length, resource.resource).toBe(resource.columns.length)
        for (const cell of cells) expect(['string', 'number', 'boolean', 'object']).toContain(typeof cell)
      }
    }
  })
})
