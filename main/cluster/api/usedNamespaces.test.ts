import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { maxUsedNamespaces } from '#shared/ipc/index.ts'
import { createNamespaceRecorder, getReadNamespace } from './usedNamespaces.ts'

let folder: string
let settings: SettingsStore
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'used-'))
  settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

test.each([
  ['GET', '/api/v1/namespaces/shop/pods', 'shop'],
  ['GET', '/apis/apps/v1/namespaces/a%2Db/deployments/web', 'a-b'],
  ['GET', '/api/v1/namespaces/shop', null],
  ['GET', '/api/v1/namespaces', null],
  ['GET', '/api/v1/pods', null],
  ['POST', '/api/v1/namespaces/shop/pods', null],
  ['GET', '/api/v1/namespaces/%E0%A4%A/pods', null],
] as const)('namespaceOf(%s %s) returns %j', (method, urlPath, expected) => {
  expect(getReadNamespace({ method, path: urlPath })).toBe(expected)
})

test('stores a limited number of namespaces per context, most recent first', () => {
  const record = createNamespaceRecorder(settings, 'a#b')
  let changeCount = 0
  settings.value.subscribe(() => changeCount++)
  for (let index = 0; index < 30; index++)
    for (const resource of ['pods', 'secrets'])
      record({ method: 'GET', path: `/api/v1/namespaces/ns-${index}/${resource}`, purpose: '' })
  const used = settings.value.get().usedNamespaces['a#b']
  expect(used).toHaveLength(maxUsedNamespaces)
  expect(used?.[0]).toBe('ns-29')
  expect(changeCount).toBe(30)
})
