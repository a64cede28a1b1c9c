import { describe, expect, it } from 'vitest'
import { isEqual } from '#shared/kube/index.ts'
import { mergeApplyConfiguration } from './apply.ts'
import { applyJsonPatch } from './jsonPatch.ts'

const ref = (name: string) => ({ allOf: [{ $ref: `#/components/schemas/${name}` }] })
const listKeyedByName = { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['name'] }

const schemas = {
  Deployment: {
    type: 'object',
    properties: {
      apiVersion: { type: 'string' },
      kind: { type: 'string' },
      metadata: ref('Meta'),
      spec: ref('Spec'),
    },
  },
  Meta: {
    type: 'object',
    properties: { labels: { type: 'object', additionalProperties: { type: 'string' } } },
  },
  Spec: {
    type: 'object',
    properties: {
      replicas: { type: 'integer' },
      selector: ref('Selector'),
      volumes: { type: 'array', items: ref('Volume'), ...listKeyedByName },
      ports: {
        type: 'array',
        items: ref('Port'),
        'x-kubernetes-list-type': 'map',
        'x-kubernetes-list-map-keys': ['port', 'protocol'],
      },
      finalizers: { type: 'array', items: { type: 'string' }, 'x-kubernetes-list-type': 'set' },
      args: { type: 'array', items: { type: 'string' } },
      schemaless: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
    },
  },
  Selector: {
    type: 'object',
    'x-kubernetes-map-type': 'atomic',
    properties: { matchLabels: { type: 'object', additionalProperties: { type: 'string' } } },
  },
  Volume: {
    type: 'object',
    properties: {
      name: { type: 'string' },
      hostPath: { type: 'object', properties: { path: { type: 'string' } } },
      emptyDir: { type: 'object' },
    },
  },
  Port: {
    type: 'object',
    properties: {
      port: { type: 'integer' },
      protocol: { type: 'string', default: 'TCP' },
      name: { type: 'string' },
    },
  },
}

const typeMeta = { apiVersion: 'apps/v1', kind: 'Deployment' }

function merge(live: object, configuration: object): unknown {
  const result = mergeApplyConfiguration({ ...typeMeta, ...live } as never, configuration as never, {
    root: 'Deployment',
    schemas,
  })
  return result.type === 'merged' ? result.document : result.message
}

describe('mergeApplyConfiguration', () => {
  it.each([
    [
      'elements of a list by name, new ones at the end',
      { volumes: [{ name: 'x', emptyDir: {} }] },
      { volumes: [{ name: 'y' }] },
      { volumes: [{ name: 'x', emptyDir: {} }, { name: 'y' }] },
    ],
    [
      'fields of an existing element',
      { volumes: [{ name: 'x' }, { name: 'y' }] },
      { volumes: [{ name: 'y', hostPath: { path: 'a' } }] },
      { volumes: [{ name: 'x' }, { name: 'y', hostPath: { path: 'a' } }] },
    ],
    [
      'list elements whose key has a defaulted field',
      { ports: [{ port: 80 }] },
      { ports: [{ port: 80, protocol: 'TCP', name: 'web' }] },
      { ports: [{ port: 80, protocol: 'TCP', name: 'web' }] },
    ],
    [
      'sets as unions',
      { finalizers: ['a', 'b'] },
      { finalizers: ['c', 'a'] },
      { finalizers: ['c', 'a', 'b'] },
    ],
    ['scalars by overwriting', { replicas: 1 }, { replicas: 3 }, { replicas: 3 }],
    [
      'schemaless objects field by field',
      { schemaless: { a: { b: 1 } } },
      { schemaless: { a: { c: 2 } } },
      { schemaless: { a: { b: 1, c: 2 } } },
    ],
    [
      'lists while keeping unpatched duplicates',
      { volumes: [{ name: 'x' }, { name: 'x' }] },
      { volumes: [{ name: 'y' }] },
      { volumes: [{ name: 'x' }, { name: 'x' }, { name: 'y' }] },
    ],
    [
      'patched duplicates into one element',
      { volumes: [{ name: 'x', emptyDir: {} }, { name: 'x' }] },
      { volumes: [{ name: 'x', hostPath: { path: 'a' } }] },
      { volumes: [{ name: 'x', hostPath: { path: 'a' } }] },
    ],
  ])('merges %s', (_, live, configuration, spec) => {
    expect(merge({ spec: live }, { spec: configuration })).toEqual({ ...typeMeta, spec })
  })

  it('merges labels into an object that has none', () => {
    expect(merge({}, { metadata: { labels: { b: '1' } } })).toEqual({
      ...typeMeta,
      metadata: { labels: { b: '1' } },
    })
  })

  it.each([
    [
      { selector: { matchLabels: { l: 'x' } } },
      'error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: .spec.selector',
    ],
    [
      { args: ['x'] },
      'error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: .spec.args',
    ],
    [
      { replicasx: 1 },
      'error applying patch: failed to convert patch object to typed object: .spec.replicasx: field not declared in schema',
    ],
    [
      { replicas: 'x' },
      'error applying patch: failed to convert patch object to typed object: .spec.replicas: expected numeric (int or float), got string',
    ],
    [
      { volumes: ['x'] },
      'error applying patch: failed to convert patch object to typed object: .spec.volumes: element 0: associative list with keys may not have non-map elements',
    ],
    [
      { volumes: [{ name: 'x' }, { name: 'x' }] },
      'error applying patch: failed to convert patch object to typed object: .spec.volumes: duplicate entries for key [name="x"]',
    ],
  ])('rejects %j with the API server’s message', (spec, message) => {
    expect(merge({ spec: { replicas: 1 } }, { spec })).toBe(message)
  })

  it('fails for an unknown kind', () => {
    const result = mergeApplyConfiguration(typeMeta as never, {}, { root: 'UnknownKind', schemas: {} })
    expect(result).toMatchObject({
      type: 'failed',
      message: expect.stringContaining('no corresponding type for apps/v1, Kind=Deployment'),
    })
  })

  it('handles circular schemas and __proto__ keys', () => {
    const circularSchemas = {
      A: { type: 'object', properties: { a: ref('A'), spec: ref('B') } },
      B: { $ref: '#/components/schemas/A' },
    }
    const live = JSON.parse('{"a":{"a":{}},"__proto__":{"a":{}}}')
    const result = mergeApplyConfiguration(live, JSON.parse('{"a":{"__proto__":{}}}'), {
      root: 'A',
      schemas: circularSchemas,
    })
    expect(result.type).toBe('failed')
    expect(({} as { a?: unknown }).a).toBeUndefined()
  })
})

describe('deeply nested objects', () => {
  let deepObject: unknown = 'x'
  for (let level = 0; level < 20_000; level += 1) deepObject = { a: deepObject }

  it('do not overflow the stack', () => {
    const live = { ...typeMeta, metadata: deepObject, spec: { schemaless: deepObject } } as never
    expect(applyJsonPatch(live, [{ op: 'copy', from: '/spec', path: '/copied' }]).type).toBe('patched')
    const schema = { root: 'Deployment', schemas }
    expect(mergeApplyConfiguration(live, { spec: { schemaless: deepObject } } as never, schema)).toBeDefined()
    expect(isEqual({ a: deepObject }, { a: JSON.parse('{"a":1}') })).toBe(false)
  })
})

describe('JSON equality', () => {
  it.each([
    [{ a: 1, b: [null] }, { b: [null], a: 1 }, true],

    [[1, 2], [2, 1], false],
    [{ a: undefined }, {}, false],
    [{ toString: 1 }, {}, false],
    [null, {}, false],
  ])('isEqual(%j, %j) is %s', (a, b, expected) => {
    expect(isEqual(a, b)).toBe(expected)
  })
})
