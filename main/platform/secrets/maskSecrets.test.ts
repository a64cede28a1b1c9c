import { expect, it } from 'vitest'
import { maskSecrets } from './maskSecrets.ts'

const encodedValue = Buffer.from('hidden-value').toString('base64')
const annotations = {
  'kubectl.kubernetes.io/last-applied-configuration': '{"stringData":{"a":"hidden-value"}}',
}
const item = {
  metadata: { name: 'a', annotations },
  data: { password: encodedValue },
  stringData: { b: 'hidden-value' },
}
const secret = { apiVersion: 'v1', kind: 'Secret', ...item }
const row = { cells: ['a', 'Opaque', 1], object: { kind: 'PartialObjectMetadata', metadata: item.metadata } }

it.each([
  ['a single Secret', secret],
  [
    'a list whose items have no kind',
    { kind: 'SecretList', metadata: { resourceVersion: '1' }, items: [item, item] },
  ],
  ['a watch event', { type: 'MODIFIED', object: secret }],
  ['a table', { kind: 'Table', metadata: {}, rows: [row, { ...row, object: secret }] }],
  ['a metadata-only response', { kind: 'PartialObjectMetadata', metadata: item.metadata }],
])('masks Secret values in %s', (_name, response) => {
  const text = JSON.stringify(maskSecrets(response, true))
  expect(text).not.toContain('hidden-value')
  expect(text).not.toContain(encodedValue)
  expect(text).toContain('"a"')
})

it('masks only the Secrets in a mixed list', () => {
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'c' }, data: { a: 'plain' } }
  const list = { kind: 'List', items: [secret, configMap] }
  const masked = maskSecrets(list, false) as { readonly items: readonly unknown[] }
  expect(JSON.stringify(masked)).not.toContain(encodedValue)
  expect(masked.items[1]).toEqual(configMap)
})
