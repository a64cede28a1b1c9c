import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { systemClock } from '#shared/async/index.ts'
import { settingsSchema } from '#shared/ipc/index.ts'
import { createSettings } from './store.ts'
import { describeSyntaxError } from './syntaxError.ts'

let folder: string
let file: string
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'settings-'))
  file = path.join(folder, 'settings.json')
})
afterEach(() => {
  vi.useRealTimers()
  rmSync(folder, { recursive: true, force: true })
})

/** `protectedContexts` and `protectedIds` are the stored keys of the read-only lists. */
const validJson = '{"protectedContexts": ["prod-é*"]}'
const isWindows = process.platform === 'win32'
const readSaved = () => JSON.parse(readFileSync(file, 'utf8'))

function loadSettings(text?: string | Buffer) {
  if (text !== undefined) writeFileSync(file, text)
  return createSettings(file, { clock: systemClock })
}

test.each<[string, string | Buffer, string]>([
  ['a trailing comma', '{\n  "protectedContexts": ["*"],\n}\n', 'not valid JSON'],
  ['a comment', `// comment\n${validJson}`, 'not valid JSON'],
  ['a truncated file', validJson.slice(0, -3), 'not valid JSON'],
  ['an empty file', '', 'is empty'],
  ['NUL bytes after a crash', Buffer.alloc(64), 'not valid JSON'],
  ['Windows-1252', Buffer.from(validJson, 'latin1'), 'not valid UTF-8'],
  ['a list', '["*"]', 'JSON object'],
  ['null', 'null', 'JSON object'],
  ['a non-string entry', '{"protectedContexts": ["*", 7]}', '"protectedContexts" must be a list of strings'],
  ['a string instead of a list', '{"protectedIds": "/a#b"}', '"protectedIds" must be'],
  ['a name as an ID', '{"protectedIds": ["sample", "prod"]}', '"prod" in "protectedIds" is not a context ID'],
  ['an ID with ~', '{"protectedIds": ["~/.kube/config#prod"]}', 'absolute path of a kubeconfig'],
  ['an ID without a name', '{"protectedIds": ["/home/me/.kube/config"]}', 'use "protectedContexts"'],
  ['null instead of a list', '{"confirmTyping": null}', '"confirmTyping" must be'],
  ['a repeated key', '{"protectedContexts": ["*"], "protectedContexts": []}', 'more than once'],
  [
    'a misspelled key',
    '{"protectedContexts": [], "protcetedContexts": ["*"]}',
    '"protcetedContexts" is misspelled',
  ],
  ['a key inside a map', '{"namespaces": {"protectedContexts": ["*"]}}', 'is inside "namespaces"'],
  ['a key inside another setting', '{"editor": {"confirmTyping": ["*"]}}', 'Move it to the top level'],
  ['a key in snake case', '{"protected_contexts": ["*"]}', '"protected_contexts" is misspelled'],
  ['the UI label used as a key', '{"readOnlyContexts": ["*"]}', '"readOnlyContexts" is misspelled'],
  ['entries of a newer version', '{"protectedContexts": [{"pattern": "*"}]}', 'list of strings'],
  ['keys of a newer version', '{"version": 2, "contexts": [{"readOnly": true}]}', '"contexts.readOnly"'],
])('blocks writes and leaves the file unchanged for %s', (_name, text, reason) => {
  const settings = loadSettings(text)
  expect(settings.readOnlyReason).toContain(reason)
  expect(settings.readOnlyReason).toContain(file)
  expect(settings.problem.get()).toMatchObject({ reason: 'WritesBlocked', message: settings.readOnlyReason })
  settings.change({ theme: 'dark', tabs: {} })
  expect(settings.value.get().theme).toBe('dark')
  expect(() => settings.change({ protectedIds: [] })).toThrow('Repair the file')
  expect(readFileSync(file)).toEqual(Buffer.from(text))
  expect(readdirSync(folder)).toEqual(['settings.json'])
})

test.each<[string, string | Buffer]>([
  ['a byte order mark', `\uFEFF${validJson}\r\n`],
  ['UTF-16LE', Buffer.from(`\uFEFF${validJson}`, 'utf16le')],
  ['UTF-16BE without a BOM', Buffer.from(validJson, 'utf16le').swap16()],
  ['unknown keys', validJson.replace('{', '{"future": {"theme": "{\\"a\\": }"}, "theme": "dark",')],
  ['context names that resemble keys', validJson.replace('{', '{"colours": {"/a#readonly": 1},')],
])('reads a file with %s', (_name, text) => {
  const settings = loadSettings(text)
  expect(settings.problem.get()).toBeNull()
  expect(settings.value.get().protectedContexts).toEqual(['prod-é*'])
})

test('blocks writes if the path is a folder', () => {
  mkdirSync(file)
  expect(loadSettings().readOnlyReason).toContain('not a regular file')
})

test.skipIf(isWindows)('blocks writes if the file is a broken link', () => {
  symlinkSync(path.join(folder, 'unmounted', 'settings.json'), file)
  expect(loadSettings().readOnlyReason).toContain('symbolic link')
})

test.skipIf(isWindows || process.getuid?.() === 0)('blocks writes until the file is readable', () => {
  writeFileSync(file, validJson, { mode: 0 })
  const settings = loadSettings()
  expect(settings.readOnlyReason).toContain('EACCES')
  chmodSync(file, 0o600)
  settings.refresh()
  expect(settings.readOnlyReason).toBeNull()
})

test('blocks writes when the watched file becomes invalid, and allows them after a repair', () => {
  vi.useFakeTimers()
  const settings = loadSettings('{"theme": "dark"}')
  const readOnlyStates: boolean[] = []
  settings.value.subscribe(() => readOnlyStates.push(settings.readOnlyReason !== null))
  const unwatch = settings.watch()
  writeFileSync(file, '{"theme": ')
  vi.advanceTimersByTime(3000)
  expect(settings.value.get().theme).toBe('dark')
  writeFileSync(file, validJson)
  vi.advanceTimersByTime(3000)
  unwatch()
  expect(readOnlyStates).toEqual([true, false])
  expect(settings.problem.get()).toBeNull()
  expect(settings.value.get().protectedContexts).toEqual(['prod-é*'])
})

test('does not overwrite repaired values with changes that were based on defaults', () => {
  const settings = loadSettings('{"kubeconfigPaths": ["/existing"],}')
  settings.change({ kubeconfigPaths: ['/new'] })
  writeFileSync(file, '{"kubeconfigPaths": ["/existing"]}')
  settings.change({ theme: 'dark' })
  expect(readSaved()).toMatchObject({ kubeconfigPaths: ['/existing'], theme: 'dark' })
})

test('does not overwrite a read-only list that was repaired since the last read', () => {
  const settings = loadSettings('{')
  writeFileSync(file, validJson)
  expect(() => settings.change({ protectedContexts: ['new'] })).toThrow('Try again')
  expect(settings.value.get().protectedContexts).toEqual(['prod-é*'])
})

test('keeps the read-only list while the file is missing, as when an editor replaces it', () => {
  const settings = loadSettings(validJson)
  rmSync(file)
  settings.refresh()
  expect(settings.value.get().protectedContexts).toEqual(['prod-é*'])
})

test('keeps an invalid preference in the file and still allows writes', () => {
  const settings = loadSettings('{"theme": "dark", "tabs": 7, "other": 1}')
  expect(settings.readOnlyReason).toBeNull()
  const tabs = { a: { addresses: [], active: 0 } }
  settings.change({ tabs, density: 'comfortable' })
  expect(settings.value.get()).toMatchObject({ theme: 'dark', tabs })
  expect(settings.problem.get()?.message).toContain('invalid values for tabs')
  expect(readSaved()).toMatchObject({ theme: 'dark', density: 'comfortable', tabs: 7, other: 1 })
})

test.each(['', '{"tabs": 7}'])('reset keeps the invalid file %j as a backup', text => {
  const settings = loadSettings(text)
  settings.reset()
  const backups = readdirSync(folder).filter(name => name.includes('.broken-'))
  expect(backups.map(name => readFileSync(path.join(folder, name), 'utf8'))).toEqual([text])
  expect(readSaved()).toMatchObject({ protectedContexts: [], tabs: {} })
  expect([settings.readOnlyReason, settings.problem.get()]).toEqual([null, null])
})

test('accepts the context IDs of every platform, even if the kubeconfig is gone', () => {
  const readOnlyIds = [
    'sample',
    'snapshot-0123456789abcdef0123',
    '/gone/a%23b%001#arn:aws/x#y\nz',
    'C:\\Users\\me\\.kube\\config#prod',
    '\\\\server\\share\\config#prod',
  ]
  const settings = loadSettings(JSON.stringify({ protectedIds: readOnlyIds }))
  expect(settings.readOnlyReason).toBeNull()
  expect(settings.value.get().protectedIds).toEqual(readOnlyIds)
})

test('rejects an invalid context ID in a settings change or import', () => {
  expect(settingsSchema.partial().safeParse({ protectedIds: ['prod'] }).success).toBe(false)
})

test.each([
  ['{\n"a": 1,\n}\n', 3],
  ['{\n"a": [\n1,\n],\n"b": 2\n}\n', 4],
  ['{\n"a": yes,\n"b": 2\n}\n', 2],
  ['{\n"a":\n', 2],
])('reports the line of the syntax error in %j', (text, line) => {
  expect(loadSettings(text).readOnlyReason).toContain(`not valid JSON (line ${line}: `)
})

test('computes the line from the position that Node 20 reports', () => {
  expect(describeSyntaxError('{\n"a": 1,\n}', 'Expected a name in JSON at position 10')).toBe(
    'The file is not valid JSON (line 3: Expected a name).',
  )
})
