import { describe, expect, it } from 'vitest'
import { applyJsonPatch } from './jsonPatch.ts'

const document = {
  metadata: { labels: { y: '1' } },
  spec: { replicas: 1, containers: [{ name: 'a' }, { name: 'b' }] },
}

/** Returns the patched document or the error message. */
function applyPatch(patch: readonly unknown[], target: unknown = document): unknown {
  const result = applyJsonPatch(target as never, patch)
  return result.type === 'patched' ? result.document : result.message
}

describe('applyJsonPatch', () => {
  it.each([
    [
      'replace of a missing key adds it',
      { op: 'replace', path: '/metadata/labels/x', value: '2' },
      { y: '1', x: '2' },
    ],
    [
      'add of an existing key replaces it',
      { op: 'add', path: '/metadata/labels', value: { x: '2' } },
      { x: '2' },
    ],
    ['add without a value adds null', { op: 'add', path: '/metadata/labels/x' }, { y: '1', x: null }],
    [
      'copy of a missing key copies null',
      { op: 'copy', from: '/metadata/q', path: '/metadata/labels/x' },
      { y: '1', x: null },
    ],
    [
      'unescapes ~0 and ~1 in a path',
      { op: 'add', path: '/metadata/labels/k8s.io~1x~0y', value: '1' },
      { y: '1', 'k8s.io/x~y': '1' },
    ],
    [
      'ignores the first segment of a path without a leading slash',
      { op: 'add', path: 'a/metadata/labels', value: {} },
      {},
    ],
  ])('%s', (_, operation, labels) => {
    expect(applyPatch([operation])).toMatchObject({ metadata: { labels } })
    expect((applyPatch([operation]) as typeof document).metadata.labels).toEqual(labels)
  })

  it.each([
    [
      'the index "-" appends',
      { op: 'add', path: '/spec/containers/-', value: 'c' },
      [{ name: 'a' }, { name: 'b' }, 'c'],
    ],
    [
      'add inserts at the index',
      { op: 'add', path: '/spec/containers/0', value: 'c' },
      ['c', { name: 'a' }, { name: 'b' }],
    ],
    ['a negative index counts from the end', { op: 'remove', path: '/spec/containers/-1' }, [{ name: 'a' }]],
    [
      'add at index -1 appends',
      { op: 'add', path: '/spec/containers/-1', value: 'c' },
      [{ name: 'a' }, { name: 'b' }, 'c'],
    ],
    [
      'move reorders elements',
      { op: 'move', from: '/spec/containers/0', path: '/spec/containers/1' },
      [{ name: 'b' }, { name: 'a' }],
    ],
  ])('in a list, %s', (_, operation, containers) => {
    expect((applyPatch([operation]) as typeof document).spec.containers).toEqual(containers)
  })

  it.each([
    [
      { op: 'replace', path: '/spec/containers/-', value: {} },
      'replace operation does not apply: doc is missing key: /spec/containers/-: missing value',
    ],
    [
      { op: 'add', path: '/metadata/annotations/x', value: '1' },
      'add operation does not apply: doc is missing path: "/metadata/annotations/x": missing value',
    ],
    [
      { op: 'remove', path: '/metadata/labels/x' },
      "error in remove for path: '/metadata/labels/x': Unable to remove nonexistent key: x: missing value",
    ],
    [
      { op: 'add', path: '/spec/containers/5', value: 1 },
      "error in add for path: '/spec/containers/5': Unable to access invalid index: 5: invalid index referenced",
    ],
    [{ op: 'test', path: '/spec/replicas', value: 2 }, 'testing value /spec/replicas failed: test failed'],
    [
      { op: 'add', path: '', value: {} },
      'add operation does not apply: doc is missing path: "": missing value',
    ],
    [{ op: 'replace', path: '', value: 5 }, 'replace operation value must be object or array: %!w(<nil>)'],
    [
      { op: 'move', path: '/a' },
      'move operation failed to decode from: operation, missing from field: missing value',
    ],
    [{ op: 'merge', path: '/a' }, 'Unexpected kind: merge'],
    [null, 'Unexpected kind: unknown'],
    ['x', 'json: cannot unmarshal string into Go value of type jsonpatch.Operation'],
  ])('rejects %j with the API server’s message', (operation, message) => {
    expect(applyPatch([operation])).toBe(message)
  })

  it('enforces the copy size limit', () => {
    const largeDocument = { a: 'x'.repeat(1024 * 1024) }
    const copies = [1, 2, 3].map(number => ({ op: 'copy', from: '/a', path: `/b${number}` }))
    expect(applyPatch(copies, largeDocument)).toMatch(
      /^Unable to complete the copy, the accumulated size increase of copy is \d+, exceeding the limit 3145728$/,
    )
  })

  it('leaves the document unchanged if a test operation fails with ignoreTestFailure', () => {
    const patch = [
      { op: 'replace', path: '/spec/replicas', value: 3 },
      { op: 'test', path: '/spec/replicas', value: 100 },
    ]
    expect(applyJsonPatch(document, patch, { ignoreTestFailure: true })).toEqual({
      type: 'patched',
      document,
    })
    expect(applyJsonPatch(document, patch)).toMatchObject({ type: 'failed' })
  })

  it('lets a test for null match a missing key, except with ignoreTestFailure (mutating policies)', () => {
    const patch = [
      { op: 'test', path: '/spec/missing', value: null },
      { op: 'add', path: '/done', value: true },
    ]
    expect(applyJsonPatch(document, patch)).toMatchObject({ document: { done: true } })
    expect(applyJsonPatch(document, patch, { ignoreTestFailure: true })).toEqual({
      type: 'patched',
      document,
    })
  })

  it('does not mutate the input or pollute prototypes', () => {
    const before = JSON.stringify(document)
    const result = applyJsonPatch(document, [
      { op: 'add', path: '/__proto__', value: { polluted: true } },
      { op: 'add', path: '/metadata/__proto__', value: { polluted: true } },
      { op: 'add', path: '/constructor', value: 1 },
    ])
    expect(result.type).toBe('patched')
    expect(JSON.stringify(document)).toBe(before)
    expect(({} as { polluted?: unknown }).polluted).toBeUndefined()
    expect(applyPatch([{ op: 'add', path: '/constructor/prototype/x', value: 1 }])).toContain(
      'doc is missing path',
    )
  })
})
