import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { SessionState } from '#shared/ipc/index.ts'
import { createEngine, type Engine } from './engine.ts'

let home: string
let engine: Engine

beforeEach(async () => {
  home = await mkdtemp(path.join(tmpdir(), 'gatehouse-engine-'))
  engine = await startEngine()
})
afterEach(async () => {
  await engine.close()
  await rm(home, { recursive: true, force: true })
})

function startEngine(): Promise<Engine> {
  const env = {
    HOME: home,
    XDG_CONFIG_HOME: home,
    KUBECONFIG: path.join(home, 'none'),
    PATH: process.env.PATH,
  }
  return createEngine({ host: 'serve', version: 'test', env })
}

async function writeSnapshot(name: string, content: string): Promise<string> {
  const file = path.join(home, 'snapshots', name)
  await mkdir(path.dirname(file), { recursive: true })
  await writeFile(file, content)
  return file
}

const callHandler = async (
  method: 'contexts.open' | 'contexts.close' | 'contexts.retry' | 'snapshots.remove',
  context: string,
) => {
  await engine.handlers[method]({ context }, new AbortController().signal)
}
const addSnapshot = async (...paths: string[]): Promise<string> =>
  (await engine.handlers['snapshots.add']({ paths }, new AbortController().signal)).context

const sessionStateOf = (context: string): SessionState | undefined =>
  engine.contexts.sessions.get().find(session => session.context === context)
const snapshotStatusOf = (context: string) =>
  engine.snapshots.list.get().find(snapshot => snapshot.context === context)?.status

async function waitUntil(predicate: () => boolean): Promise<void> {
  await expect.poll(predicate).toBe(true)
}

const configMapJson = (name: string): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name, namespace: 'a' },
    data: { x: 'x'.repeat(500) },
  })

it('opens a snapshot without blocking, then lists its objects', async () => {
  const context = await addSnapshot(await writeSnapshot('a.json', configMapJson('one')))
  expect(engine.kubeconfig.find(context)).toMatchObject({ name: 'a.json', origin: 'snapshot' })
  await callHandler('contexts.open', context)
  expect(sessionStateOf(context)?.phase).toBe('connecting')
  await waitUntil(() => sessionStateOf(context)?.phase === 'ready')
  // 'dump' is the placeholder version that snapshots report.
  expect(sessionStateOf(context)).toMatchObject({ serverVersion: 'dump' })
  const api = engine.contexts.get(context)
  await waitUntil(() => api.discovery.get().readAt > 0)
  expect((await api.list({ group: '', version: 'v1', resource: 'configmaps' })).items).toMatchObject([
    { metadata: { name: 'one' } },
  ])
  await callHandler('contexts.close', context)
  expect([sessionStateOf(context), snapshotStatusOf(context)]).toEqual([undefined, { phase: 'closed' }])
})

it('cancels loading on close and rereads the files on reopen', async () => {
  const file = await writeSnapshot('a.json', configMapJson('one').repeat(50_000))
  const context = await addSnapshot(file)
  await callHandler('contexts.open', context)
  await waitUntil(() => snapshotStatusOf(context)?.phase === 'loading')
  await callHandler('contexts.close', context)
  expect([sessionStateOf(context), snapshotStatusOf(context)]).toEqual([undefined, { phase: 'closed' }])
  await writeSnapshot('a.json', configMapJson('two'))
  await callHandler('contexts.open', context)
  await waitUntil(() => snapshotStatusOf(context)?.phase === 'ready')
  expect(snapshotStatusOf(context)).toMatchObject({ objectCount: 1 })
})

it('marks an unreadable snapshot unreachable and reloads it on retry', async () => {
  const context = await addSnapshot(await writeSnapshot('a.json', 'plain text'))
  await callHandler('contexts.open', context)
  await waitUntil(() => sessionStateOf(context)?.phase === 'unreachable')
  expect(sessionStateOf(context)?.reason?.message).toContain('No objects found in a.json')
  await writeSnapshot('a.json', configMapJson('one'))
  await callHandler('contexts.retry', context)
  await waitUntil(() => sessionStateOf(context)?.phase === 'ready')
})

it('persists snapshots across restarts, and closes them on removal', async () => {
  const context = await addSnapshot(await writeSnapshot('a.json', configMapJson('one')))
  await engine.close()
  engine = await startEngine()
  expect(engine.snapshots.list.get()).toMatchObject([{ context, status: { phase: 'closed' } }])
  await callHandler('contexts.open', context)
  await waitUntil(() => sessionStateOf(context)?.phase === 'ready')
  await callHandler('snapshots.remove', context)
  expect([sessionStateOf(context), engine.kubeconfig.find(context), engine.snapshots.list.get()]).toEqual([
    undefined,
    null,
    [],
  ])
  await engine.close()
  engine = await startEngine()
  expect(engine.snapshots.list.get()).toEqual([])
})

const corpusFolder = path.join(
  process.env.GATEHOUSE_SHARED ?? path.join(import.meta.dirname, '../../../shared'),
  'corpus',
)

it.skipIf(!existsSync(corpusFolder))('loads the policies and webhooks of the corpus', async () => {
  const context = await addSnapshot(corpusFolder)
  await callHandler('contexts.open', context)
  await waitUntil(() => sessionStateOf(context)?.phase === 'ready')
  const policies = engine.handlers['admission.policies']({ context }, () => undefined)
  const webhooks = engine.handlers['admission.webhooks']({ context }, () => undefined)
  let text = ''
  await waitUntil(() => {
    const [policyView, webhookView] = [policies.nextValue(), webhooks.nextValue()]
    text += policyView === undefined ? '' : JSON.stringify(policyView)
    text += webhookView === undefined ? '' : JSON.stringify(webhookView)
    return [
      'authorino-restrict-spec-fields',
      'default-pod-security-configurable',
      'cert-manager-webhook',
      'aws-load-balancer-webhook',
    ].every(name => text.includes(name))
  })
  policies.close()
  webhooks.close()
})
