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

const blockConfig = (idTokenLine = 'id-token: old-id'): string => `# My clusters
users:
- {name: other, user: {auth-provider: {name: oidc, config: {id-token: other-id}}}}
- name:   'me'
  user:
    auth-provider:
      name: oidc
      config:
        ${idTokenLine}
        refresh-token: old-refresh   # rotates
`
const jsonConfig = (config: object): string =>
  JSON.stringify({ users: [{ name: 'me', user: { 'auth-provider': { name: 'oidc', config } } }] }, null, '\t')
const withNewTokens = (text: string): string => text.replaceAll('old-', 'new-')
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
  fs.writeFileSync(file, blockConfig())
})
afterEach(() => fs.rmSync(folder, { recursive: true }))

test.each<[string, string, string?]>([
  ['block YAML', blockConfig()],
  ['CR', blockConfig().replaceAll('\n', '\r')],
  ['CRLF', blockConfig().replaceAll('\n', '\r\n')],
  ['a second document', `${blockConfig()}---\nother: 1\n`],
  ['JSON', jsonConfig({ 'id-token': 'old-id', 'refresh-token': 'old-refresh' })],
  [
    'JSON without an ID token',
    jsonConfig({ 'refresh-token': 'old-refresh' }),
    jsonConfig({ 'id-token': 'new-id', 'refresh-token': 'new-refresh' }),
  ],
  ['a folded scalar', blockConfig('id-token: >-\n          old-id'), blockConfig('id-token: "new-id"')],
  ['an empty value', blockConfig('id-token:'), blockConfig()],
  ['an empty value with a comment', blockConfig('id-token: # none'), blockConfig('id-token: new-id # none')],
  ['no ID token', blockConfig('a: b'), blockConfig('id-token: "new-id"\n        a: b')],
  ['a duplicate key', blockConfig('id-token: first\n        id-token: old-id')],
  ['a merge key', `base: &base {id-token: old-id}\n${blockConfig('<<: *base')}`],
])('changes only the tokens: %s', async (_name, before, after = before) => {
  fs.writeFileSync(file, before)
  await update()
  expect(read()).toBe(withNewTokens(after))
  expect(fs.readdirSync(folder)).toEqual(['config'])
})

test.each<[string, (text: string) => Buffer]>([
  ['UTF-8', text => Buffer.from(text)],
  ['UTF-16LE', text => Buffer.from(text, 'utf16le')],
  ['UTF-16BE', text => Buffer.from(text, 'utf16le').swap16()],
])('keeps %s and its byte order mark', async (_name, encode) => {
  fs.writeFileSync(file, encode(`\uFEFF${blockConfig()}`))
  await update()
  expect(fs.readFileSync(file)).toEqual(encode(`\uFEFF${withNewTokens(blockConfig())}`))
})

test.skipIf(process.platform === 'win32')(
  'keeps the symlink and file mode, and locks both paths',
  async () => {
    fs.renameSync(file, join(folder, 'real'))
    fs.symlinkSync('real', file)
    fs.chmodSync(file, 0o640)
    await update(() => expect(fs.readdirSync(folder)).toEqual(['config', 'config.lock', 'real', 'real.lock']))
    expect([fs.readlinkSync(file), fs.statSync(file).mode & 0o777, read()]).toEqual([
      'real',
      0o640,
      withNewTokens(blockConfig()),
    ])
  },
)

test('keeps an edit made during the refresh', async () => {
  await update(() => fs.appendFileSync(file, 'current-context: b\n'))
  expect(read()).toBe(`${withNewTokens(blockConfig())}current-context: b\n`)
})

test.each<[string, () => void]>([
  ['read-only', () => fs.chmodSync(file, 0o400)],
  ['config.lock exists', () => fs.writeFileSync(`${file}.lock`, '')],
  ['hard links', () => fs.linkSync(file, join(folder, 'copy'))],
  ['not valid UTF-8', () => fs.appendFileSync(file, '# é', 'latin1')],
  ['different issuer', () => fs.writeFileSync(file, blockConfig('idp-issuer-url: https://other.test'))],
  ['cannot be edited', () => fs.writeFileSync(file, blockConfig('id-token: [a]'))],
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
  expect(read()).toBe(withNewTokens(blockConfig()))
})
