import { expect, it } from 'vitest'
import { configMapRequest } from '#test/support/admission/request.ts'
import { readManifest } from './manifest.ts'
import { largeTextThreshold, outlineManifest, restoreRequest, serializeIfLarge } from './outline.ts'

const manifest = `apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  labels: {a: b}
data: {content: text}
`
const request = configMapRequest('shop', 'settings')

it('keeps only the fields needed to build a request', () => {
  expect(outlineManifest(readManifest(manifest))).toEqual({
    type: 'objects',
    objects: [{ object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } }, line: 1 }],
  })
})

it.each([
  ['kind: [a, b]', { kind: [] }],
  ['metadata: [a]', { metadata: [] }],
  ['metadata: null\nkind: A', { metadata: null, kind: 'A' }],
  ['metadata: {name: {a: b}, generateName: x}', { metadata: { name: [], generateName: 'x' } }],
])('keeps malformed fields invalid in the outline of %j', (yaml, object) => {
  expect(outlineManifest(readManifest(yaml))).toMatchObject({ objects: [{ object }] })
})

it("restores the full object and keeps the request's namespace", () => {
  const restored = restoreRequest(request, { object: manifest }, readManifest)
  expect(restored).toEqual({
    ...request,
    object: {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'settings', namespace: 'shop', labels: { a: 'b' } },
      data: { content: 'text' },
    },
  })
  expect(restoreRequest(request, undefined, readManifest)).toBe(request)
})

it('restores the old object from its own manifest', () => {
  const oldManifest = manifest.replace('text}', 'before}')
  const updateRequest = {
    ...request,
    oldObject: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } },
  }
  const { object, oldObject } = restoreRequest(
    updateRequest,
    { object: manifest, oldObject: oldManifest },
    readManifest,
  )
  expect(object).toMatchObject({ data: { content: 'text' } })
  expect(oldObject).toMatchObject({ data: { content: 'before' }, metadata: { labels: { a: 'b' } } })
})

it('serializes large objects, but not small objects or Secrets', () => {
  const large = { kind: 'ConfigMap', data: { a: 'x'.repeat(largeTextThreshold) } }
  expect(JSON.parse(serializeIfLarge([large, null]) ?? '')).toEqual([large, null])
  expect(serializeIfLarge([{ kind: 'ConfigMap' }])).toBeUndefined()
  expect(serializeIfLarge([large, { ...large, kind: 'Secret' }])).toBeUndefined()
})
