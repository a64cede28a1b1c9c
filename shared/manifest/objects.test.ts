import { expect, it } from 'vitest'
import { applyEdits } from './applyEdits.ts'
import { computeEdits } from './edits.ts'
import { manifestLimits } from './limits.ts'
import { readObjects } from './objects.ts'
import { parseManifest } from './parse.ts'
import { findPathPosition } from './pathRange.ts'

const stream = `# a comment
metadata:
  namespace: shop
---
{"kind": "ConfigMapList", "items": [
  {"metadata": {"name": "two"}}]}
`

it('locates objects and fields, falling back to the closest parent', () => {
  expect(readObjects(stream)).toMatchObject({
    objects: [{ line: 2 }, { line: 6, document: 1, path: ['items', 0] }],
  })
  expect(findPathPosition(stream, 0, ['metadata', 'namespace'])).toEqual({ line: 3, column: 14 })
  expect(findPathPosition(stream, 1, ['items', 0, 'metadata', 'namespace'])).toEqual({ line: 6, column: 16 })
})

it.each([
  ['a List item that is not an object', 'kind: List\nitems:\n- {kind: A}\n- text\n', 4],
  ['text after an end marker', 'kind: A\n...\nkind: B\n', 3],
  ['text indented less than the first line', '  kind: A\ndata: {}\n', 2],
  ['a truncated JSON stream', '{"kind": "A"}\n{"kind": "B"', 2],
])('reports %s instead of dropping it', (_name, text, line) => {
  expect(readObjects(text)).toMatchObject({ ok: false, line })
})

it('leaves a custom resource unchanged, but turns null labels of a built-in kind into empty strings', () => {
  const spec = { template: { metadata: { labels: { a: null } } } }
  const object = { apiVersion: 'example.com/v1', kind: 'Cart', items: [], spec }
  expect(readObjects(JSON.stringify(object))).toMatchObject({ objects: [{ object }] })
  expect(readObjects(JSON.stringify({ apiVersion: 'apps/v1', spec }))).toMatchObject({
    objects: [{ object: { spec: { template: { metadata: { labels: { a: '' } } } } } }],
  })
})

const nested = (inner: string): string => '['.repeat(300) + inner + ']'.repeat(300)

it.each([
  ['600,000 keys and values', `a: [${'a,'.repeat(manifestLimits.nodes)}]`],
  ['1,000,000 lines', `a: "${'\\n'.repeat(manifestLimits.lines + 1)}"`],
  ['16,000,000 characters', `a: ${nested('a,'.repeat(50_000))}`],
  ['50,000 documents', '---\n'.repeat(manifestLimits.documents + 1)],
  ['16,000,000 characters', `a: &a ${'x'.repeat(100_000)}\nb: [${'*a,'.repeat(200)}]`],
  ['400 levels', `a: &a ${nested('')}\nb: ${nested('*a')}`],
])('rejects more than %s', (limit, text) => {
  expect(readObjects(text)).toMatchObject({ ok: false, message: expect.stringContaining(limit) })
})

it.each([
  ['a: "one\ntwo" # kept\nb: [x,\nz]\nc: 1\n', 0],
  ['{"c": 0}\n{"a":"\\/",   "c": 1}\n{"c": 0}\n', 1],
])('edits one value in %j and keeps the rest', (text, document) => {
  const before = parseManifest(text).documents[document]?.value as object
  expect(applyEdits(text, computeEdits(text, document, { ...before, c: 2 }))).toBe(text.replace('1', '2'))
})
