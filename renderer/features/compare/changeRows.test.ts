import { expect, it } from 'vitest'
import { compareObjects, listChanges } from '#shared/diff/index.ts'
import { buildChangeRows } from './changeRows.ts'

it('attributes each changed webhook field to its manager', () => {
  const entry = (manager: string, fields: object) => ({
    manager,
    fieldsV1: { 'f:webhooks': { 'k:{"name":"a"}': fields } },
  })
  const managedFields = [
    entry('helm', { '.': {}, 'f:name': {} }),
    entry('injector', { 'f:clientConfig': { 'f:caBundle': {} } }),
    entry('enforcer', { 'f:namespaceSelector': {} }),
  ]
  const desired = {
    apiVersion: 'v1',
    kind: 'A',
    metadata: { name: 'a' },
    webhooks: [{ name: 'a', namespaceSelector: { a: 1 } }],
  }
  const live = {
    ...desired,
    metadata: { name: 'a', managedFields },
    webhooks: [{ name: 'a', namespaceSelector: { a: 2 }, clientConfig: { caBundle: 'x' } }],
  }
  const changes = listChanges(
    compareObjects(desired, live, { serverFields: true, defaults: true, paths: [] }),
  )
  expect(buildChangeRows(changes, [desired, live])).toEqual([
    ['webhooks[name=a].clientConfig', 'absent', '{"caBundle":"x"}', 'injector'],
    ['webhooks[name=a].namespaceSelector.a', '1', '2', 'enforcer'],
  ])
})
