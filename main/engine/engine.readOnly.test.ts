import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { createConsent } from '#main/cluster/session/index.ts'
import { sampleEntry } from '#main/offline/snapshot/sampleEntry.ts'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { TestServer } from '#test/support/session/index.ts'
import { createEngine, type Engine } from './engine.ts'

const home = mkdtempSync(join(tmpdir(), 'read-only-'))
const env = { HOME: home, USERPROFILE: home }
const settingsFile = join(settingsFolder(env, process.platform), 'settings.json')
// The trailing comma makes the JSON invalid. Settings keys and error reasons say "protected" for read-only.
const invalidSettings = '{\n  "protectedContexts": [],\n}\n'
const { signal } = new AbortController()
let engine: Engine
let server: TestServer

beforeAll(async () => {
  server = await new TestServer().listen()
  mkdirSync(settingsFolder(env, process.platform), { recursive: true })
  mkdirSync(join(home, 'kube'))
  symlinkSync(join(home, 'kube'), join(home, 'link'), 'junction')
  const cluster = { server: `https://127.0.0.1:${server.port}`, 'insecure-skip-tls-verify': true }
  const contexts = [{ name: 'live-eu', context: { cluster: 'c' } }]
  writeFileSync(join(home, 'kube/config'), JSON.stringify({ contexts, clusters: [{ name: 'c', cluster }] }))
  engine = await createEngine({ host: 'serve', version: '0', env, kubeconfig: join(home, 'link/config') })
})
beforeEach(() => writeFileSync(settingsFile, '{}'))
afterAll(async () => {
  await engine.close()
  await server.close()
  rmSync(home, { recursive: true, force: true })
})

test('rejects a planned write while the settings are invalid, and accepts it once they are fixed', async () => {
  const api = await engine.contexts.open(sampleEntry.id)
  await expect.poll(() => api.discovery.get().readAt).toBeGreaterThan(0)
  const plan = await engine.handlers['writes.plan'](
    {
      context: sampleEntry.id,
      text: 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: guarded }\n',
      draft: null,
      namespace: 'shop',
      fieldValidation: 'Strict',
      leave: [], // Conflicting fields to leave to their current managers.
      method: { type: 'apply', manager: 'gatehouse', force: false },
    },
    signal,
  )
  // This plan needs no typed confirmation.
  const send = () => engine.handlers['writes.send']({ plan: plan.id, typed: '' }, signal)
  writeFileSync(settingsFile, invalidSettings)
  await expect(send()).rejects.toThrow('Repair the file')
  for (const entry of engine.kubeconfig.list.get().contexts)
    expect(entry).toMatchObject({ isReadOnly: true, readOnlyReason: expect.stringContaining(settingsFile) })
  await engine.handlers['settings.change']({ theme: 'dark' }, signal)
  expect(readFileSync(settingsFile, 'utf8')).toBe(invalidSettings)
  const getRequest = {
    method: 'GET',
    path: '/api/v1/namespaces/shop/configmaps/guarded',
    purpose: 'read',
  } as const
  await expect(api.session.request(getRequest)).rejects.toMatchObject({ body: { status: 404 } })
  writeFileSync(settingsFile, '{}')
  await send()
  await expect.poll(async () => (await api.session.request(getRequest)).status).toBe(200)
})

test.each([
  ['the settings become invalid', invalidSettings],
  [
    'the context is marked read-only under its real path',
    JSON.stringify({ protectedIds: [`${join(home, 'kube/config')}#live-eu`] }),
  ],
])('rejects a confirmed write on an open session after %s', async (_name, settings) => {
  const { session } = await engine.contexts.open(`${join(home, 'link/config')}#live-eu`)
  expect(session.isReadOnly).toBe(false)
  writeFileSync(settingsFile, settings)
  const deleteRequest = { method: 'DELETE', path: '/api/v1/namespaces/shop', purpose: 'delete shop' } as const
  await expect(
    session.request({ ...deleteRequest, consent: createConsent(deleteRequest, deleteRequest.purpose) }),
  ).rejects.toMatchObject({
    body: { reason: 'ProtectedContext' },
  })
})
