import { expect, it } from 'vitest'
import { reportBudget } from '#test/support/budget.ts'
import { findServedKind, parseManifestIdentity } from './manifestIdentity.ts'

const webIdentity = { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'web' }

it.each([
  [
    'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\n  namespace: shop\nspec: {}\n',
    webIdentity,
  ],
  [
    '# a comment\nkind: "Deployment" # inline comment\napiVersion: \'apps/v1\'\nmetadata:\n    labels:\n        name: other\n    name: web\n    namespace: shop',
    webIdentity,
  ],
  ['apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web, namespace: shop}\n', webIdentity],
  ['{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"namespace":"shop","name":"web"}}', webIdentity],
  [
    'apiVersion: apps/v1\r\nkind: Deployment\r\nmetadata:\r\n  name: web\r\n  namespace: shop\r\n',
    webIdentity,
  ],
  [
    'metadata:\n  generateName: web-\nkind: Deployment\n',
    { apiVersion: '', kind: 'Deployment', namespace: '', name: '' },
  ],
  ['spec:\n  kind: Deployment\n', { apiVersion: '', kind: '', namespace: '', name: '' }],
  ['', { apiVersion: '', kind: '', namespace: '', name: '' }],
  ['::: not yaml {{{', { apiVersion: '', kind: '', namespace: '', name: '' }],
])('reads apiVersion, kind, namespace and name from %j', (text, identity) =>
  expect(parseManifestIdentity(text)).toEqual(identity),
)

it('searches only the start of a long text', () => {
  const startMs = performance.now()
  const fromLongYaml = parseManifestIdentity(
    `kind: Pod\nmetadata:\n${'  a: b\n'.repeat(400_000)}  name: late\n`,
  )
  const fromLongJson = parseManifestIdentity('{'.repeat(1_000_000))
  reportBudget('trace.object-name', performance.now() - startMs, 'ms', 500)
  expect(fromLongYaml).toEqual({ apiVersion: '', kind: 'Pod', namespace: '', name: '' })
  expect(fromLongJson).toEqual({ apiVersion: '', kind: '', namespace: '', name: '' })
})

it('finds the resource only if its kind and version are served', () => {
  const info = { group: 'apps', version: 'v1', kind: 'Deployment', resource: 'deployments' }
  const discovery = { resources: [info] } as unknown as Parameters<typeof findServedKind>[0]
  expect(findServedKind(discovery, webIdentity)).toBe(info)
  expect(findServedKind(discovery, { ...webIdentity, apiVersion: 'apps/v2' })).toBeNull()
  expect(findServedKind(null, webIdentity)).toBeNull()
})
