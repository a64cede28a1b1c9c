import fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { type Clock, systemClock } from '#shared/async/index.ts'
import { updateOidcTokens } from './oidcTokens.ts'

const clock: Clock = { now: () => 0, elapsed: () => 0, after: (_ms, run) => systemClock.after(0, run) }
const tokens = { idToken: 'new-id', refreshToken: 'new-refresh' }
let folder: string
let file: string

const block = (id = 'id-token: old-id'): string => `# My clusters
users:
- {name: other, user: {auth-provider: {name: oidc, config: {id-token: theirs}}}}
- name:   'me'
  user:
    auth-provider:
      name: oidc
      config:
        ${id}
        refresh-token: old-refresh   # rotates
`
const json = (config: object): string =>
  JSON.stringify({ users: [{ name: 'me', user: { 'auth-provider': { name: 'oidc', config } } }] }, null, '\t')
const updated = (text: string): string => text.replaceAll('old-', 'new-')
const read = (): string => fs.readFileSync(file, 'utf8')

function update(onRefresh: () => unknown = () => undefined): Promise<unknown> {
  const provider = { ...tokens, file, user: 'me', issuer: '', clientId: '', clientSecret: '' }
  return updateOidcTokens(provider, { clock, signal: new AbortController().signal }, async () => {
    onRefresh()
    return tokens
  })
}

beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'tokens-'))
  file = join(folder, 'config')
  fs.writeFileSync(file, block())
})
afterEach(() => fs.rmSync(folder, { recursive: true }))

test.each<[string, string, string?]>([
  ['block YAML', block()],
  ['CR', block().replaceAll('\n', '\r')],
  ['CRLF', block().replaceAll('\n', '\r\n')],
  ['a second document', `${block()}---\nother: 1\n`],
  ['JSON', json({ 'id-token': 'old-id', 'refresh-token': 'old-refresh' })],
  [
    'JSON without an ID token',
    json({ 'refresh-token': 'old-refresh' }),
    json({ 'id-token': 'new-id', 'refresh-token': 'new-refresh' }),
  ],
  ['a folded scalar', block('id-token: >-\n          old-id'), block('id-token: "new-id"')],
  ['an empty value', block('id-token:'), block()],
  ['an empty value with a comment', block('id-token: # none'), block('id-token: new-id # none')],
  ['no ID token', block('a: b'), block('id-token: "new-id"\n        a: b')],
  ['a duplicate key', block('id-token: first\n        id-token: old-id')],
  ['a merge key', `base: &base {id-token: old-id}\n${block('<<: *base')}`],
])('changes only the tokens: %s', async (_name, before, after = before) => {
  fs.writeFileSync(file, before)
  await update()
  expect(read()).toBe(updated(after))
  expect(fs.readdirSync(folder)).toEqual(['config'])
})

test.each<[string, (text: string) => Buffer]>([
  ['UTF-8', text => Buffer.from(text)],
  ['UTF-16LE', text => Buffer.from(text, 'utf16le')],
  ['UTF-16BE', text => Buffer.from(text, 'utf16le').swap16()],
])('keeps %s and its byte order mark', async (_name, encode) => {
  fs.writeFileSync(file, encode(`\uFEFF${block()}`))
  await update()
  expect(fs.readFileSync(file)).toEqual(encode(`\uFEFF${updated(block())}`))
})

test.skipIf(process.platform === 'win32')('keeps a symlink and the mode, and locks both names', async () => {
  fs.renameSync(file, join(folder, 'real'))
  fs.symlinkSync('real', file)
  fs.chmodSync(file, 0o640)
  await update(() => expect(fs.readdirSync(folder)).toEqual(['config', 'config.lock', 'real', 'real.lock']))
  expect([fs.readlinkSync(file), fs.statSync(file).mode & 0o777, read()]).toEqual([
    'real',
    0o640,
    updated(block()),
  ])
})

test('keeps an edit made during the refresh', async () => {
  await update(() => fs.appendFileSync(file, 'current-context: b\n'))
  expect(read()).toBe(`${updated(block())}current-context: b\n`)
})

test.each<[string, () => void]>([
  ['read-only', () => fs.chmodSync(file, 0o400)],
  ['config.lock exists', () => fs.writeFileSync(`${file}.lock`, '')],
  ['hard links', () => fs.linkSync(file, join(folder, 'copy'))],
  ['not valid UTF-8', () => fs.appendFileSync(file, '# é', 'latin1')],
  ['different issuer', () => fs.writeFileSync(file, block('idp-issuer-url: https://other.test'))],
  ['cannot be edited', () => fs.writeFileSync(file, block('id-token: [a]'))],
])('does not refresh if the new token could not be saved: %s', async (reason, prepare) => {
  prepare()
  const before = [read(), fs.readdirSync(folder)]
  const refresh = vi.fn()
  await expect(update(refresh)).rejects.toThrow(reason)
  expect(refresh).not.toHaveBeenCalled()
  expect([read(), fs.readdirSync(folder)]).toEqual(before)
})

test('saves the tokens when another program is briefly reading the file', async () => {
  await update(() => {
    const reader = fs.openSync(file, 'r')
    // An open reader blocks the rename only on Windows.
    if (process.platform === 'win32') setTimeout(() => fs.closeSync(reader), 200)
    else onTestFinished(() => fs.closeSync(reader))
  })
  expect(read()).toBe(updated(block()))
})
