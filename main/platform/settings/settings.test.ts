import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { Observable, systemClock } from '#shared/async/index.ts'
import { settingsFolder } from './folder.ts'
import { settingsHandlers } from './handlers.ts'
import { createSettings } from './store.ts'

let folder: string
let file: string
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'settings-'))
  file = path.join(folder, 'nested', 'settings.json')
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const open = () => createSettings(file, { clock: systemClock })
const readSaved = () => JSON.parse(readFileSync(file, 'utf8'))

test('uses the defaults and writes nothing if there is no file', () => {
  expect(open().value.get()).toMatchObject({ theme: 'system', kubeconfigPaths: [] })
  expect(readdirSync(folder)).toEqual([])
})

test('saves a change immediately with owner-only permissions and notifies listeners', () => {
  const settings = open()
  const themes: string[] = []
  settings.value.subscribe(value => themes.push(value.theme))
  settings.change({ theme: 'dark', density: undefined })
  expect(themes).toEqual(['dark'])
  expect(readSaved().theme).toBe('dark')
  if (process.platform !== 'win32') expect(statSync(file).mode & 0o777).toBe(0o600)
  expect(open().value.get().theme).toBe('dark')
  expect(readdirSync(path.dirname(file))).toEqual(['settings.json'])
})

test('unknown keys survive a change', () => {
  open().change({ theme: 'dark' })
  writeFileSync(file, JSON.stringify({ ...readSaved(), future: { a: 1 }, __proto__x: 2 }))
  open().change({ theme: 'light' })
  expect(readSaved()).toMatchObject({ theme: 'light', future: { a: 1 } })
})

test('preserves changes made by another process', () => {
  const first = open()
  const second = open()
  first.change({ theme: 'dark' })
  second.change({ pinned: ['apps/deployments'] })
  first.change({ density: 'comfortable' })
  expect(readSaved()).toMatchObject({ theme: 'dark', density: 'comfortable', pinned: ['apps/deployments'] })
})

test('reports a failed save and keeps the change in memory', () => {
  writeFileSync(path.join(folder, 'nested'), 'a file where the folder should be')
  const settings = open()
  settings.change({ theme: 'dark' })
  expect(settings.problem.get()).toMatchObject({ kind: 'badConfig', reason: 'NotSaved' })
  expect(settings.value.get().theme).toBe('dark')
  rmSync(path.join(folder, 'nested'))
  settings.change({ density: 'comfortable' })
  expect(readSaved()).toMatchObject({ theme: 'dark', density: 'comfortable' })
  expect(settings.problem.get()).toBeNull()
})

test.each([
  [{ HOME: '/h' }, 'linux', '/h/.config/gatehouse'],
  [{ HOME: '/h', XDG_CONFIG_HOME: '/x' }, 'linux', '/x/gatehouse'],
  [{ HOME: '/h', XDG_CONFIG_HOME: 'relative' }, 'linux', '/h/.config/gatehouse'],
  [{ HOME: '/h' }, 'darwin', '/h/Library/Application Support/Gatehouse'],
  [{ APPDATA: 'C:\\R' }, 'win32', 'C:\\R\\Gatehouse'],
  [{ USERPROFILE: 'C:\\U' }, 'win32', 'C:\\U\\AppData\\Roaming\\Gatehouse'],
] as const)('the folder for %j on %s is %s', (env, platform, expected) => {
  expect(settingsFolder(env, platform)).toBe(expected)
})

test('measures and clears stored data', async () => {
  const settings = open()
  settings.change({ theme: 'dark' })
  const dir = path.dirname(file)
  const paths = {
    settingsFile: file,
    logFile: path.join(dir, 'a.log'),
    pastedFolder: path.join(dir, 'pasted'),
    draftsFolder: path.join(dir, 'drafts'),
    historyFile: path.join(dir, 'journal.jsonl'),
    timelineFolder: path.join(dir, 'timeline'),
    clearTimeline: async () => undefined,
    clearWrites: async (category: string) => {
      if (category === 'drafts') throw new Error('EACCES')
      for (const suffix of ['', '.1']) rmSync(paths.historyFile + suffix)
    },
  }
  const handlers = settingsHandlers(settings, new Observable<readonly string[]>([]), paths)
  const { signal } = new AbortController()
  const getUsage = async (category: string) =>
    (await handlers['settings.stored']({}, signal)).find(item => item.category === category)
  expect(await getUsage('pasted')).toMatchObject({ files: 0, bytes: 0 })
  writeFileSync(paths.logFile, '12345')
  writeFileSync(`${paths.logFile}.1`, '123')
  mkdirSync(paths.pastedFolder)
  writeFileSync(path.join(paths.pastedFolder, 'x.yaml'), 'text')
  expect(await getUsage('log')).toMatchObject({ files: 2, bytes: 8, path: paths.logFile })
  expect(await getUsage('pasted')).toMatchObject({ files: 1, bytes: 4 })
  mkdirSync(paths.draftsFolder)
  writeFileSync(path.join(paths.draftsFolder, 'x.txt'), '12')
  writeFileSync(paths.historyFile, '1')
  writeFileSync(`${paths.historyFile}.1`, '123')
  expect(await getUsage('drafts')).toMatchObject({ files: 1, bytes: 2, path: paths.draftsFolder })
  expect(await getUsage('history')).toMatchObject({ files: 2, bytes: 4, path: paths.historyFile })
  for (const category of ['log', 'pasted', 'history', 'settings'] as const)
    await handlers['settings.clear']({ category }, signal)
  expect(await getUsage('log')).toMatchObject({ files: 1, bytes: 0 })
  expect(await getUsage('pasted')).toMatchObject({ files: 0 })
  expect(await getUsage('history')).toMatchObject({ files: 0 })
  const clearing = handlers['settings.clear']({ category: 'drafts' }, signal)
  await expect(clearing).rejects.toThrow(`Could not clear ${paths.draftsFolder}: EACCES.`)
  expect(settings.value.get().theme).toBe('system')
})
