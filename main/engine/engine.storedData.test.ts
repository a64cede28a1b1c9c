import { randomBytes } from 'node:crypto'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { sampleEntry } from '#main/offline/snapshot/sampleEntry.ts'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { createEngine, type Engine } from './engine.ts'

/** User input is stored only in the draft and history files, and must not reach support bundles. */
let folder: string
let engine: Engine
const context = sampleEntry.id
const waitOptions = { timeout: 20_000, interval: 20 }
const signal = new AbortController().signal
const markers = {
  first: randomMarker(),
  second: randomMarker(),
  draft: randomMarker(),
  secret: randomMarker(),
  rejected: randomMarker(),
}

function randomMarker(): string {
  return `Marker${randomBytes(9).toString('hex')}`
}

const manifest = (value: string, kind = 'ConfigMap') =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: { name: example, namespace: shop }\n${kind === 'Secret' ? 'stringData' : 'data'}: { color: ${value} }\n`

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'stored-data-'))
  engine = await createEngine({ host: 'serve', version: '0', env: { HOME: folder } })
  const api = await engine.contexts.open(context)
  await vi.waitFor(() => expect(api.discovery.get().readAt).toBeGreaterThan(0), waitOptions)
  await applyManifest(manifest(markers.first))
  await applyManifest(manifest(markers.second))
  for (const text of [manifest(markers.draft), manifest(markers.secret, 'Secret')])
    await engine.handlers['writes.openDraft']({ context, ref: null, text }, signal)
  await plan(
    `apiVersion: v1\nkind: Service\nmetadata: { name: example }\nspec: { type: ${markers.rejected} }\n`,
  )
}, 60_000)
afterAll(async () => {
  await engine?.close()
  rmSync(folder, { recursive: true, force: true })
})

const dataDir = () => settingsFolder({ HOME: folder }, process.platform)

/** Returns the concatenated contents of all files in the settings folder. */
const readStoredText = () =>
  readdirSync(dataDir(), { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => readFileSync(join(entry.parentPath, entry.name), 'utf8'))
    .join('\n')

const plan = (text: string) =>
  engine.handlers['writes.plan'](
    {
      context,
      text,
      draft: null,
      namespace: 'shop',
      fieldValidation: 'Strict',
      leave: [],
      method: { type: 'apply', manager: 'gatehouse', force: false },
    },
    signal,
  )

async function applyManifest(text: string): Promise<void> {
  const { handlers } = engine
  const { id } = await plan(text)
  const { run } = await handlers['writes.send']({ plan: id, typed: '' }, signal)
  const getPhase = () => {
    const stream = handlers['writes.run']({ id: run }, () => undefined)
    const state = stream.nextValue()
    stream.close()
    return state?.phase
  }
  await vi.waitFor(() => expect(getPhase()).toBe('done'), waitOptions)
}

const getHistory = () =>
  engine.handlers['writes.history']({ search: '', context: '', from: 0, count: 10 }, signal)

async function readBundleText(hideNames: boolean): Promise<string> {
  const { handlers } = engine
  const preview = await handlers['diagnostics.prepareBundle']({ hideNames }, signal)
  const previews = await Promise.all(
    preview.files.map(({ name }) => handlers['diagnostics.bundleFile']({ id: preview.id, name }, signal)),
  )
  const out = join(folder, 'out')
  const { path } = await handlers['diagnostics.writeBundle']({ id: preview.id, folder: out }, signal)
  return [...previews, gunzipSync(readFileSync(path)).toString('utf8')].join('\n')
}

test('excludes drafts and history values from support bundles', async () => {
  // Sanity check: the markers were written to disk.
  const { first, second, draft, secret } = markers
  for (const value of [first, second, draft]) expect(readStoredText()).toContain(value)
  expect(readStoredText()).not.toContain(secret)
  expect((await getHistory()).total).toBe(2)
  for (const hideNames of [false, true]) {
    const text = await readBundleText(hideNames)
    expect(text).toContain('log.jsonl')
    for (const value of Object.values(markers)) expect(text).not.toContain(value)
  }
})

test('lists drafts and history as stored data, and clears them completely', async () => {
  const { handlers } = engine
  const getStoredItem = async (category: string) =>
    (await handlers['settings.stored']({}, signal)).find(item => item.category === category)
  expect(await getStoredItem('drafts')).toMatchObject({ path: join(dataDir(), 'drafts'), files: 2 })
  expect(await getStoredItem('history')).toMatchObject({ path: join(dataDir(), 'journal.jsonl'), files: 1 })
  const [entry] = (await getHistory()).entries
  for (const category of ['drafts', 'history'] as const) {
    await handlers['settings.clear']({ category }, signal)
    expect(await getStoredItem(category)).toMatchObject({ files: 0, bytes: 0 })
  }
  const drafts = handlers['writes.drafts']({}, () => undefined)
  expect(drafts.nextValue()).toEqual([])
  drafts.close()
  expect((await getHistory()).total).toBe(0)
  await expect(handlers['writes.undo']({ entries: [entry!.id] }, signal)).rejects.toThrow('no longer')
  for (const value of Object.values(markers)) expect(readStoredText()).not.toContain(value)
})
