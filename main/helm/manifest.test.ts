import { expect, it } from 'vitest'
import { manifestObjects, maskManifest } from './manifest.ts'

it('hides a Secret that merges into the next object because a separator is missing', () => {
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {password: hunter2}\n'
  const manifest = `---\n${secret}apiVersion: v1\nkind: ConfigMap\nmetadata: {name: b}\n`
  expect(maskManifest(manifest)).not.toContain('hunter2')
  expect(manifestObjects(manifest)).toEqual({ objects: [], invalidDocuments: 1 })
})
