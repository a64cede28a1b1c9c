import {
  appendFileSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { type StoredEntry, WriteHistory } from './writeHistory.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'history-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const entry = (title: string, context = 'c'): Omit<StoredEntry, 'id'> => ({
  at: 1,
  context,
  contextName: context,
  ref: null,
  kind: 'Pod',
  title,
  method: 'POST',
  path: '/p',
  outcome: 'done',
  message: '',
  fields: ['spec.replicas'],
  canUndo: false,
})
const rethrow = (error: unknown): void => {
  throw error
}
const query = { search: '', context: '', from: 0, count: 10 }

it('writes and reads noUndoReason under the stored key "noUndo"', async () => {
  const history = new WriteHistory(folder, rethrow)
  const fields = entry('delete Pod x')
  const id = history.add({ ...fields, noUndoReason: 'Too large.' })
  expect(readFileSync(history.file, 'utf8').trim()).toBe(
    JSON.stringify({ id, ...fields, noUndo: 'Too large.' }),
  )
  const restored = await new WriteHistory(folder, rethrow).find(id)
  expect(restored).toEqual({ id, ...fields, noUndoReason: 'Too large.' })
})

it('searches by text and context, newest first, including after a restart', async () => {
  const history = new WriteHistory(folder, rethrow)
  for (const name of ['one', 'two', 'three']) history.add(entry(`scale Deployment ${name}`))
  history.add(entry('delete Pod x', 'other'))
  for (const instance of [history, new WriteHistory(folder, rethrow)]) {
    const result = await instance.search(query)
    expect(result.entries.map(({ title }) => title)[0]).toBe('delete Pod x')
    expect(result.total).toBe(4)
    expect((await instance.search({ ...query, search: 'REPLICAS two' })).entries).toHaveLength(1)
    expect((await instance.search({ ...query, context: 'other' })).total).toBe(1)
    expect((await instance.search({ ...query, from: 1, count: 1 })).entries[0]?.title).toBe(
      'scale Deployment three',
    )
  }
})

it('reports a truncated line and keeps the file private', async () => {
  const history = new WriteHistory(folder, rethrow)
  const id = history.add(entry('a'))
  const file = join(folder, 'journal.jsonl')
  appendFileSync(file, '{"id":"truncated')
  const warnings = new Set<string>()
  const warn = (message: string) => warnings.add(message)
  const reopened = new WriteHistory(folder, warn)
  expect((await reopened.find(id)).title).toBe('a')
  expect((await reopened.search(query)).total).toBe(1)
  reopened.add(entry('b'))
  expect((await new WriteHistory(folder, warn).search(query)).total).toBe(2)
  expect([...warnings]).toEqual([expect.stringContaining('has 1 damaged line.')])
  if (process.platform !== 'win32') expect(statSync(file).mode & 0o077).toBe(0)
  expect(readFileSync(file, 'utf8')).toContain('"title":"a"')
})

it('clears the in-memory entries and the current and rotated files, then accepts new entries', async () => {
  const previousHistory = new WriteHistory(folder, rethrow)
  const oldId = previousHistory.add(entry('entry from a previous session'))
  const file = join(folder, 'journal.jsonl')
  writeFileSync(`${file}.1`, readFileSync(file, 'utf8').replace(oldId, 'rotated-id'))
  const history = new WriteHistory(folder, rethrow)
  const id = history.add(entry('entry from this session'))
  expect((await history.search(query)).total).toBe(3)
  const version = history.version.get()
  history.clear()
  expect(history.version.get()).toBeGreaterThan(version)
  expect([existsSync(file), existsSync(`${file}.1`)]).toEqual([false, false])
  expect((await history.search(query)).total).toBe(0)
  for (const clearedId of [id, oldId, 'rotated-id'])
    await expect(history.find(clearedId)).rejects.toThrow('no longer in the change history')
  history.add(entry('new entry'))
  for (const instance of [history, new WriteHistory(folder, rethrow)])
    expect((await instance.search(query)).total).toBe(1)
  if (process.platform !== 'win32') expect(statSync(file).mode & 0o077).toBe(0)
})
