import { existsSync } from 'node:fs'
import { readdir, rm } from 'node:fs/promises'
import path from 'node:path'
import { afterEach, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { Observable } from '#shared/async/index.ts'
import type { Snapshot } from '#shared/ipc/index.ts'
import { reportBudget } from '#test/support/budget.ts'
import { getJson, sendRequest, tableMediaType } from '#test/support/simulator/client.ts'
import { configMap, configMapYaml, setUpTempFolder } from '#test/support/snapshotReader.ts'
import { OpenSnapshot } from './openSnapshot.ts'
import { type SavedSnapshot, SnapshotRegistry } from './snapshotRegistry.ts'

const folder = setUpTempFolder()
/** Windows uses named pipes, which have no folder. */
const hasSocketFolder = process.platform !== 'win32'
let registries: SnapshotRegistry[] = []
afterEach(async () => {
  await Promise.all(registries.map(registry => registry.closeAll()))
  registries = []
})

function createRegistry(saved = new Observable<readonly SavedSnapshot[]>([])): SnapshotRegistry {
  const registry = new SnapshotRegistry({
    home: folder.path,
    saved,
    save: snapshots => saved.set(snapshots),
    closeContext: context => registry.close(context),
    log: text => console.error(text),
  })
  registries.push(registry)
  return registry
}

const getStatus = (registry: SnapshotRegistry, id: string) =>
  registry.list.get().find(({ context }) => context === id)?.status

async function openSnapshot(registry: SnapshotRegistry, paths: readonly string[]) {
  const id = await registry.add(paths, { persist: false })
  const target = await registry.getEndpoint(id)
  return { id, socket: target.socketPath, ready: target.ready() }
}

it('registers paths as uniquely named contexts without reading them', async () => {
  const saved = new Observable<readonly SavedSnapshot[]>([])
  const registry = createRegistry(saved)
  const first = await folder.write('x/cluster.yaml', 'not: read')
  const second = await folder.write('y/cluster.yaml', 'not: read')
  const firstId = await registry.add([first], { persist: true })
  const secondId = await registry.add(['~/y/cluster.yaml'], { persist: true })
  const combinedId = await registry.add([second, first], { persist: false })
  expect(await registry.add([first, second], { persist: false })).toBe(combinedId)
  expect(new Set([firstId, secondId, combinedId]).size).toBe(3)
  expect(registry.list.get().map(({ name, status }) => [name, status])).toEqual([
    ['cluster.yaml in x', { phase: 'closed' }],
    ['cluster.yaml in y', { phase: 'closed' }],
    ['cluster.yaml and 1 more', { phase: 'closed' }],
  ])
  expect(registry.entries.get()).toMatchObject([{ origin: 'snapshot', server: '', source: first }, {}, {}])
  expect(saved.get()).toEqual([
    { id: firstId, paths: [first] },
    { id: secondId, paths: [second] },
  ])
  registry.remove(firstId)
  expect(saved.get()).toEqual([{ id: secondId, paths: [second] }])
  expect(registry.list.get().map(({ name }) => name)).toEqual(['cluster.yaml', 'cluster.yaml and 1 more'])
  expect(
    createRegistry(saved)
      .list.get()
      .map(({ context }) => context),
  ).toEqual([secondId])
})

it('rejects a path that does not exist', async () => {
  const missing = path.join(folder.path, 'missing')
  await expect(createRegistry().add([missing], { persist: true })).rejects.toMatchObject({
    body: { kind: 'invalid', message: `${missing} does not exist. Check the path.` },
  })
})

it('serves an open snapshot as a read-only API server', async () => {
  const registry = createRegistry()
  const statuses: Snapshot['status'][] = []
  registry.list.subscribe(([snapshot]) => {
    if (snapshot !== undefined && snapshot.status.phase !== 'closed') statuses.push(snapshot.status)
  })
  const { id, socket, ready } = await openSnapshot(registry, [
    await folder.write(
      'd.yaml',
      `${stringify(configMap('one', { data: { a: '1' } }))}---\nbad: [\n---\n${stringify({ apiVersion: 'shop.example/v1', kind: 'Box', metadata: { name: 'small', namespace: 'b' } })}`,
    ),
  ])
  await ready
  expect(statuses[0]).toEqual({ phase: 'loading', fileCount: 0, objectCount: 0, bytes: 0, bytesTotal: null })
  expect(registry.list.get()).toMatchObject([
    {
      context: id,
      status: {
        phase: 'ready',
        fileCount: 1,
        objectCount: 2,
        kindCount: 2,
        resources: ['/configmaps', 'shop.example/boxes'],
        latestTimestamp: 0,
      },
      problemCount: 1,
      problems: [{ file: expect.stringMatching(/d\.yaml$/), line: expect.any(Number) }],
    },
  ])
  // `dump` here and in `NotInDump` is the released name for a snapshot.
  expect(await getJson(socket, '/version')).toEqual({ major: '', minor: '', gitVersion: 'dump' })
  expect(await getJson(socket, '/api/v1/namespaces/a/configmaps/one')).toMatchObject({
    data: { a: '1' },
    metadata: { resourceVersion: '7' },
  })
  const table = await getJson<{ rows: { cells: unknown[] }[] }>(socket, '/apis/shop.example/v1/boxes', {
    accept: tableMediaType,
  })
  expect(table.rows.map(({ cells }) => cells[0])).toEqual(['small'])
  const paged = await getJson<{ metadata: { continue: string } }>(socket, '/api/v1/namespaces?limit=1')
  expect(paged.metadata.continue).not.toBe('')
  // Missing kinds and health checks return 404.
  const missingKind = await sendRequest(socket, '/apis/apps/v1/statefulsets')
  expect(JSON.parse(missingKind.text)).toMatchObject({ code: 404, reason: 'NotInDump' })
  expect((await sendRequest(socket, '/livez')).status).toBe(404)
  const rejected = await sendRequest(socket, '/api/v1/namespaces/a/configmaps/one', { method: 'DELETE' })
  expect(JSON.parse(rejected.text)).toMatchObject({
    code: 405,
    message: 'd.yaml is an offline snapshot and cannot be changed',
  })
  const review = await sendRequest(socket, '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: '{}',
  })
  expect(JSON.parse(review.text)).toMatchObject({ status: { allowed: true } })
  registry.close(id)
  await registry.closeAll()
  if (hasSocketFolder) expect(existsSync(path.dirname(socket))).toBe(false)
  expect(getStatus(registry, id)).toEqual({ phase: 'closed' })
})

it('keeps serving one snapshot after another is closed', async () => {
  const registry = createRegistry()
  const first = await openSnapshot(registry, [await folder.write('a.yaml', configMapYaml('one'))])
  const second = await openSnapshot(registry, [await folder.write('b.yaml', configMapYaml('two'))])
  await Promise.all([first.ready, second.ready])
  registry.close(first.id)
  expect(await getJson(second.socket, '/api/v1/configmaps')).toMatchObject({
    items: [{ metadata: { name: 'two' } }],
  })
})

it('cancels loading immediately on close', async () => {
  const registry = createRegistry()
  const item = `${JSON.stringify(configMap('x', { data: { a: 'x'.repeat(2000) } }))}\n`
  const { id, socket, ready } = await openSnapshot(registry, [
    await folder.write('big.json', item.repeat(50_000)),
  ])
  ready.catch(() => undefined)
  await new Promise<void>(resolve => {
    const unsubscribe = registry.list.subscribe(([snapshot]) => {
      if (snapshot?.status.phase !== 'loading' || snapshot.status.objectCount === 0) return
      unsubscribe()
      resolve()
    })
  })
  const startedAt = performance.now()
  registry.close(id)
  expect(getStatus(registry, id)).toEqual({ phase: 'closed' })
  await expect(ready).rejects.toMatchObject({ body: { kind: 'cancelled' } })
  await registry.closeAll()
  reportBudget('snapshot.close', performance.now() - startedAt, 'ms', 1000)
  if (hasSocketFolder) expect(existsSync(path.dirname(socket))).toBe(false)
})

it('reports load errors and reloads on retry or reopen', async () => {
  const registry = createRegistry()
  const file = await folder.write('a.yaml', '')
  const { id, ready } = await openSnapshot(registry, [file])
  await expect(ready).rejects.toMatchObject({
    body: { kind: 'badConfig', context: id, message: expect.stringContaining('No objects found in a.yaml') },
  })
  expect(registry.list.get()).toMatchObject([
    { status: { phase: 'failed' }, problemCount: 1, problems: [{ file, message: 'The file is empty.' }] },
  ])
  const target = await registry.getEndpoint(id)
  await expect(target.ready()).rejects.toThrow('No objects found')
  await folder.write('a.yaml', configMapYaml('two'))
  registry.retry(id)
  await target.ready()
  expect(getStatus(registry, id)).toMatchObject({ phase: 'ready', objectCount: 1 })
  registry.close(id)
  await rm(file)
  const reopened = await registry.getEndpoint(id)
  await expect(reopened.ready()).rejects.toThrow('No objects found')
  expect(registry.list.get()[0]?.problems).toEqual([
    { file, message: 'Cannot read the file: the file no longer exists.' },
  ])
})

it('reports an error instead of crashing when out of memory', async () => {
  const item = (index: number): string => JSON.stringify(configMap(`x${index}`))
  const text = Array.from({ length: 60_000 }, (_, index) => item(index)).join('\n')
  const snapshot = new OpenSnapshot({
    context: 'c',
    name: 'big.json',
    paths: [await folder.write('big.json', text)],
    log: () => undefined,
    onChange: () => undefined,
    heapLimitMb: 24,
  })
  await expect(snapshot.ready()).rejects.toThrow('Not enough memory')
  expect(snapshot.state.status.phase).toBe('failed')
  await snapshot.close()
})

it.runIf(hasSocketFolder)('leaves no socket folder behind', async () => {
  const registry = new SnapshotRegistry({
    home: folder.path,
    saved: new Observable<readonly SavedSnapshot[]>([]),
    save: () => undefined,
    closeContext: () => undefined,
    log: () => undefined,
    folder: folder.path,
  })
  const { ready } = await openSnapshot(registry, [await folder.write('a.yaml', configMapYaml('one'))])
  await ready
  expect(await readdir(folder.path)).toHaveLength(2)
  await registry.closeAll()
  expect(await readdir(folder.path)).toEqual(['a.yaml'])
})
