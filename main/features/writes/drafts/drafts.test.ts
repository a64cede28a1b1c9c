import { randomUUID } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { systemClock } from '#shared/async/index.ts'
import type { WritesDependencies } from '../types.ts'
import { Drafts } from './drafts.ts'
import { DraftStorage } from './storage.ts'

let folder: string
const signal = new AbortController().signal
/** Minimal dependencies, sufficient for drafts that do not refer to an object. */
const deps = {
  clock: systemClock,
  warnAboutStorage: () => undefined,
  onInternalError: (error: unknown): void => {
    throw error
  },
} as unknown as WritesDependencies

beforeEach(() => {
  folder = join(mkdtempSync(join(tmpdir(), 'drafts-')), 'drafts')
})
afterEach(() => {
  rmSync(join(folder, '..'), { recursive: true, force: true })
})

const createDrafts = () => new Drafts(deps, folder)
const openDraft = async (drafts: Drafts, text: string) =>
  (await drafts.open({ context: 'c', ref: null, text }, signal)).id
const idsOf = (drafts: Drafts) => drafts.summaries.get().map(({ id }) => id)
/** Each file name starts with the draft's 36-character UUID. */
const idsOnDisk = () => new Set(readdirSync(folder).map(name => name.slice(0, 36)))

it('reads and writes the stored keys "opened", "marks" and "hasMark" in their original order', async () => {
  const id = randomUUID()
  const file = join(folder, `${id}.json`)
  const base = { data: { opened: 'a', originalText: 'b' } }
  const json = JSON.stringify({
    id,
    context: 'c',
    title: 'a',
    ref: null,
    source: { name: 'a.yaml', encoding: { charset: 'utf-8', hasMark: true } },
    pending: [{ before: null, marks: [] }],
    opened: 'a: 1',
    base,
  })
  mkdirSync(folder)
  writeFileSync(file, json)
  const storage = new DraftStorage(folder, expect.unreachable)
  const [draft] = await storage.readAll()
  const { text: _text, changedAt: _changedAt, ...metadata } = draft!
  expect(metadata).toEqual({
    id,
    context: 'c',
    title: 'a',
    ref: null,
    source: { name: 'a.yaml', encoding: { charset: 'utf-8', hasBom: true } },
    pending: [{ before: null, fieldDigests: [] }],
    originalText: 'a: 1',
    base,
  })
  rmSync(file)
  await storage.saveMetadata(metadata)
  expect(readFileSync(file, 'utf8')).toBe(json)
})

it('clears drafts from memory and disk, except those being applied', async () => {
  const previousSession = createDrafts()
  const restoredId = await openDraft(previousSession, 'a: 1')
  await previousSession.close()
  const drafts = createDrafts()
  const openId = await openDraft(drafts, 'a: 2')
  const secretId = await openDraft(drafts, 'kind: Secret')
  const sentId = await openDraft(drafts, 'a: 3')
  await drafts.markSent(sentId, [])
  expect(idsOnDisk()).toEqual(new Set([restoredId, openId, sentId]))
  if (process.platform !== 'win32') {
    // Only the owner has access.
    expect(statSync(folder).mode & 0o077).toBe(0)
    for (const name of readdirSync(folder)) expect(statSync(join(folder, name)).mode & 0o077).toBe(0)
  }
  await drafts.clear()
  expect(idsOf(drafts)).toEqual([sentId])
  expect(idsOnDisk()).toEqual(new Set([sentId]))
  for (const clearedId of [restoredId, openId, secretId])
    await expect(drafts.save(clearedId, 'a: 4')).rejects.toThrow('applied or discarded')
  const nextSession = createDrafts()
  await nextSession.ready
  expect(idsOf(nextSession)).toEqual([sentId])
  // A sent draft can be cleared once it is no longer being applied.
  drafts.markOutcomeUnknown(sentId)
  await drafts.clear()
  expect(readdirSync(folder)).toEqual([])
})

it('does not restore a cleared draft through a concurrent save', async () => {
  const drafts = createDrafts()
  const id = await openDraft(drafts, 'a: 1')
  const saving = drafts.save(id, 'a: 2').catch(() => null)
  await Promise.all([drafts.clear(), saving])
  await drafts.close()
  expect(readdirSync(folder)).toEqual([])
})

it('deletes partial files but keeps drafts sent by another process', async () => {
  const drafts = createDrafts()
  await openDraft(drafts, 'a: 1')
  const otherProcess = createDrafts()
  const otherProcessDraftId = await openDraft(otherProcess, 'a: 2')
  await otherProcess.markSent(otherProcessDraftId, [])
  writeFileSync(join(folder, `${randomUUID()}.txt`), 'truncated')
  writeFileSync(join(folder, `${randomUUID()}.json.1.tmp`), '{')
  await drafts.clear()
  expect(idsOnDisk()).toEqual(new Set([otherProcessDraftId]))
})

it('ignores a missing folder when clearing, but reports disk errors', async () => {
  const drafts = createDrafts()
  await drafts.clear()
  writeFileSync(folder, 'a file where the folder should be')
  await expect(drafts.clear()).rejects.toThrow('ENOTDIR')
})

it('never writes to disk a draft that was opened with a Secret, even after the Secret is removed', async () => {
  const drafts = createDrafts()
  const regularId = await openDraft(drafts, 'a: 1')
  await drafts.save(await openDraft(drafts, 'kind: Secret\ndata: { a: aHVudGVyMg== }'), 'a: 1')
  expect(idsOnDisk()).toEqual(new Set([regularId]))
})

it('marks a draft as sent despite disk errors, and saves it once the folder is writable', async () => {
  const drafts = createDrafts()
  const id = await openDraft(drafts, 'a: 1')
  rmSync(folder, { recursive: true })
  writeFileSync(folder, 'a file where the folder should be')
  await drafts.markSent(id, [])
  await expect(drafts.save(id, 'a: 2')).rejects.toThrow('Could not save the draft')
  rmSync(folder)
  await drafts.save(id, 'a: 3')
  const nextSession = createDrafts()
  await nextSession.ready
  expect(nextSession.find(id).text).toBe('a: 3')
})

it.each(['', '{"id":', '{}', '[]', 'null'])(
  'keeps and reports a draft whose metadata is %j',
  async damage => {
    const drafts = createDrafts()
    const damaged = await openDraft(drafts, 'a: 1')
    const intact = await openDraft(drafts, 'b: 1')
    writeFileSync(join(folder, `${damaged}.json`), damage)
    const warnings: string[] = []
    const reopened = new Drafts({ ...deps, warnAboutStorage: message => warnings.push(message) }, folder)
    await reopened.ready
    expect(idsOf(reopened)).toEqual([intact])
    expect(warnings).toEqual([expect.stringContaining(`${damaged}.json is damaged`)])
    expect(readFileSync(join(folder, `${damaged}.txt`), 'utf8')).toBe('a: 1')
  },
)

async function openPolicy(generate: object): Promise<{ readonly drafts: Drafts; readonly id: string }> {
  const resource = { group: 'kyverno.io', version: 'v1', resource: 'clusterpolicies' }
  const policy = {
    apiVersion: 'kyverno.io/v1',
    kind: 'ClusterPolicy',
    metadata: { name: 'a' },
    spec: { rules: [{ generate: { kind: 'Secret', ...generate } }] },
  }
  const drafts = new Drafts({ ...deps, getCachedObject: () => policy }, folder)
  mkdirSync(folder)
  const { id } = await drafts.open({ context: 'c', ref: { resource, namespace: '', name: 'a' } }, signal)
  await drafts.save(id, drafts.find(id).text)
  return { drafts, id }
}

it('keeps the draft of an object that embeds Secret data in memory', async () => {
  await openPolicy({ data: { data: { password: 'aHVudGVyMg==' } } })
  expect(idsOnDisk()).toEqual(new Set())
})

it('saves the draft of an object that names a Secret, until an edit adds data', async () => {
  const { drafts, id } = await openPolicy({ clone: {} })
  expect(idsOnDisk()).toEqual(new Set([id]))
  await drafts.save(id, drafts.find(id).text.replace('clone: {}', 'data: { data: { a: aHVudGVyMg== } }'))
  expect(idsOnDisk()).toEqual(new Set())
})
