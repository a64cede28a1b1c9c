import { expect, it } from 'vitest'
import { maskManifest, parseManifestObjects } from './manifest.ts'

it('masks a Secret that merges into the next object because a separator is missing', () => {
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {password: hunter2}\n'
  const manifest = `---\n${secret}apiVersion: v1\nkind: ConfigMap\nmetadata: {name: b}\n`
  expect(maskManifest(manifest)).not.toContain('hunter2')
  expect(parseManifestObjects(manifest)).toEqual({ objects: [], invalidDocumentCount: 1 })
})

it.each([
  ['50,000 documents', '---\n'.repeat(50_001)],
  ['600,000 keys and values', `---\n[${'1,'.repeat(1000)}]\n`.repeat(600)],
])('rejects a manifest with more than %s', (limit, manifest) => {
  expect(() => parseManifestObjects(manifest)).toThrow(`its manifest exceeds the limit of ${limit}.`)
})

it('applies the alias expansion limit across all documents', () => {
  const document = `---\nkind: A\na: &a ${'x'.repeat(10_000)}\nb: [${'*a,'.repeat(900)}]\n`
  expect(parseManifestObjects(document).invalidDocumentCount).toBe(1)
  expect(() => parseManifestObjects(document + document)).toThrow(
    '16,000,000 characters after alias expansion',
  )
})
