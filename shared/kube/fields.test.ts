import { describe, expect, it } from 'vitest'
import { ownersAt, readOwnedFields, readOwnership } from './fields.ts'
import type { KubeObject } from './object.ts'
import { formatPath } from './path.ts'

const entry = (manager: string, fieldsV1: unknown, extra: Record<string, unknown> = {}) => ({
  manager,
  operation: 'Update',
  apiVersion: 'v1',
  time: '2026-01-02T03:04:05Z',
  fieldsType: 'FieldsV1',
  fieldsV1,
  ...extra,
})

const object: KubeObject = {
  apiVersion: 'v1',
  kind: 'Widget',
  metadata: {
    name: 'x',
    finalizers: ['keep', 'other'],
    labels: { 'a/b': '1', unowned: '2' },
    managedFields: [
      entry('kubectl', {
        'f:metadata': { 'f:labels': { '.': {}, 'f:a/b': {} }, 'f:finalizers': { '.': {}, 'v:"keep"': {} } },
        'f:spec': {
          'f:ports': { 'k:{"port":80,"protocol":"TCP"}': { '.': {}, 'f:port': {}, 'f:name': {} } },
          'f:rules': {},
        },
      }),
      entry(
        'scaler',
        { 'f:spec': { 'f:ports': { 'k:{"port":80,"protocol":"TCP"}': { 'f:name': {} } } } },
        {
          subresource: 'scale',
          operation: 'Apply',
          time: 'invalid',
        },
      ),
    ] as never,
  },
  spec: {
    ports: [
      { port: 53, protocol: 'UDP' },
      { port: 80, protocol: 'TCP', name: 'web' },
    ],
    rules: [{ verbs: ['get'] }],
  },
}

const managersAt = (...path: (string | number)[]) =>
  ownersAt(readOwnership(object), path).map(owner => owner.manager)

describe('ownership', () => {
  it.each([
    ['a label', ['metadata', 'labels', 'a/b'], ['kubectl']],
    ['an unowned label', ['metadata', 'labels', 'unowned'], []],
    ['a set item', ['metadata', 'finalizers', 0], ['kubectl']],
    ['an unowned set item', ['metadata', 'finalizers', 1], []],
    ['a field of a keyed list item', ['spec', 'ports', 1, 'name'], ['kubectl', 'scaler']],
    ['an unowned list item', ['spec', 'ports', 0, 'port'], []],
    ['a field inside an atomic list', ['spec', 'rules', 0, 'verbs', 0], ['kubectl']],
    ['a nonexistent path', ['spec', 'missing', 3], []],
  ] as const)('finds the owners of %s', (_name, path, expected) => {
    expect(managersAt(...path)).toEqual(expected)
  })

  it('reports the operation and subresource, and null for an invalid time', () => {
    const [, scaler] = ownersAt(readOwnership(object), ['spec', 'ports', 1, 'name'])
    expect(scaler).toEqual({
      manager: 'scaler',
      operation: 'Apply',
      apiVersion: 'v1',
      subresource: 'scale',
      time: null,
    })
  })

  it('lists the paths of each manager', () => {
    expect(readOwnedFields(object)[1]?.paths.map(formatPath)).toEqual([
      'spec.ports[port=80,protocol=TCP].name',
    ])
    expect(readOwnedFields(object)[0]?.paths.map(formatPath)).toContain('metadata.finalizers[="keep"]')
  })

  it.each([
    undefined,
    null,
    'x',
    [null, 3, { fieldsV1: 7 }, { fieldsV1: { 'k:{bad': {}, 'v:': {}, 'i:x': {}, x: {} } }],
  ])('tolerates malformed managedFields: %j', managedFields => {
    const malformed = { ...object, metadata: { name: 'x', managedFields } } as unknown as KubeObject
    expect(ownersAt(readOwnership(malformed), ['spec', 'ports', 0])).toEqual([])
    expect(readOwnedFields(malformed).flatMap(fields => fields.paths)).toEqual([])
  })
})
