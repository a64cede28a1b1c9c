import { generateKeyPairSync } from 'node:crypto'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, test } from 'vitest'
import { systemClock } from '#shared/async/index.ts'
import { createDiagnostics } from './create.ts'
import { createLog } from './log.ts'
import { redact, redactText } from './redact.ts'
import { withLegacyKeys } from './releasedJson.ts'
import { createRotatingFile } from './rotation.ts'

test.each([
  ['clockSkewMs', 'clockSkew'],
  ['readOnlyReason', 'writeBlock'],
  ['uncertainty', 'doubt'],
])('outputs %s as %s and keeps the key order', (field, key) => {
  const output = withLegacyKeys([{ nested: { first: 1, [field]: 2, last: 3 } }])
  expect(JSON.stringify(output)).toBe(`[{"nested":{"first":1,"${key}":2,"last":3}}]`)
})

const privateKey = generateKeyPairSync('ec', {
  namedCurve: 'P-256',
  publicKeyEncoding: { type: 'spki', format: 'pem' },
  privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
}).privateKey
const jwt = `${Buffer.from('{"alg":"RS256"}').toString('base64url')}.${Buffer.from('{"sub":"x"}').toString('base64url')}.c2lnbmF0dXJl`
const secretValue = 'pl4nted-s3cret-value'

const secret = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: {
    name: 'db',
    annotations: {
      'kubectl.kubernetes.io/last-applied-configuration': `{"kind":"Secret","data":{"p":"${secretValue}"}}`,
    },
  },
  data: { password: secretValue, other: secretValue },
  stringData: { x: secretValue },
}

const cases: readonly (readonly [string, string, Record<string, unknown>?])[] = [
  ['a bearer header in text', `sent Authorization: Bearer ${secretValue}`],
  ['a basic header in text', `authorization: Basic ${secretValue}`],
  ['a header field', 'request', { headers: { Authorization: `Bearer ${secretValue}` } }],
  [
    'token fields in any naming style',
    'x',
    { idToken: secretValue, 'refresh-token': secretValue, access_token: secretValue },
  ],
  ['a password field', 'x', { user: { password: secretValue } }],
  ['a token in a URL', `GET /x?token=${secretValue}&a=b`],
  ['credentials in a proxy URL', `via http://me:${secretValue}@proxy:3128/`],
  ['a Secret object', 'x', { object: secret }],
  ['Secrets in a list', 'x', { items: [secret, [secret]] }],
  ['a Secret as JSON text', JSON.stringify(secret)],
  ['a Secret as escaped JSON text', JSON.stringify(JSON.stringify(secret))],
  [
    'a Secret as YAML',
    `kind: Secret\nmetadata:\n  name: a\ndata:\n  a: ${secretValue}\n  b: ${secretValue}\n`,
  ],
  ['an error with a cause', 'x', { error: new Error('a', { cause: new Error(`token: ${secretValue}`) }) }],
  ['a kubeconfig client key', `client-key-data: ${secretValue}`],
  ['a SecretList', 'x', { list: { kind: 'SecretList', items: [{ data: { a: secretValue } }] } }],
  [
    'a SecretList as JSON text',
    JSON.stringify({ kind: 'SecretList', items: [{ metadata: {}, data: { a: `a{${secretValue}` } }] }),
  ],
  [
    'a SecretList as YAML',
    `kind: SecretList\nitems:\n- data:\n    a: ${secretValue}\n  metadata: {}\n- stringData:\n    b: ${secretValue}`,
  ],
  [
    'a Secret block scalar with an empty line',
    `kind: Secret\nstringData:\n  a: |\n    line\n\n    ${secretValue}\ntype: Opaque`,
  ],
  ['a quoted password of several words', `password: "my ${secretValue} phrase"`],
  ['a quoted password with a quote in it', `clientSecret: "a\\"${secretValue}"`],
  ['a password with punctuation', `{"password":"ab,${secretValue};c}"}`],
  ['an escaped password with punctuation', JSON.stringify(`{"password":"ab, ${secretValue};c}"}`)],
  ['a password of several words as YAML', `user:\n  password: my ${secretValue} phrase`],
  ['a bare password with a comma', `password=ab,${secretValue} x`],
  ['a password with a semicolon in a connection string', `Server=a;Password=ab;${secretValue};Database=x`],
  ['a URL password with an at sign', `https://user:p@${secretValue}@host/x`],
  ['a URL password with a slash', `https://user:p/${secretValue}@host/x`],
  ['a custom auth header in text', `X-Auth-Token: ${secretValue.slice(0, 8)} ${secretValue}`],
  ['custom auth header fields', 'x', { headers: { 'X-Auth-Token': secretValue, 'x-api-key': secretValue } }],
  [
    'environment variables in text',
    `DB_PASS=${secretValue} PGPASSWORD='a ${secretValue}' DB_PWD="${secretValue}"`,
  ],
  [
    'environment variable fields',
    'x',
    { env: { DB_PASS: secretValue, DB_PASSWORD: secretValue, webhookToken: secretValue } },
  ],
  ['a Slack token', `xoxb-123456789012-${secretValue}`],
  ['an invalid value in single quotes', `Invalid value: '${secretValue}'`],
  ['kubeconfig fields', 'x', { user: { 'client-key-data': secretValue, clientKeyData: secretValue } }],
]

test.each(cases.map(([name, message, fields]) => ({ name, message, fields })))(
  'redacts $name',
  ({ message, fields }) => {
    const lines: string[] = []
    createLog({ write: line => void lines.push(line) }).info(message, fields)
    expect(lines).toHaveLength(1)
    expect(lines[0]).not.toContain(secretValue)
    expect(JSON.parse(lines[0]!)).toMatchObject({ level: 30 })
  },
)

test.each([
  ['PEM', privateKey],
  ['escaped PEM', JSON.stringify({ a: privateKey })],
  ['base64 of PEM', Buffer.from(privateKey).toString('base64')],
  ['JWT', `found ${jwt} here`],
])('redacts a credential encoded as %s', (_name, text) => {
  const result = redactText(text)
  expect(result).toContain('[redacted]')
  expect(result).not.toContain(privateKey.split('\n')[1])
  expect(result).not.toContain(jwt)
})

test.each([
  'list pods in namespace shop: connection refused (127.0.0.1:6443), 5 tokens',
  'GET https://registry.example:5000/v2/app@sha256:1 failed, then https://host/a@b',
  'PWD=/home/me BYPASS=1 COMPASS=north',
  'unexpected token: "}" at 5',
  '{"token":"","name":"shop","password":"","n":1}',
  'kind: Service\ndata:\n  a: b\n',
])('leaves ordinary text unchanged: %s', text => {
  expect(redactText(text)).toBe(text)
})

test('leaves ordinary values unchanged', () => {
  const value = { kind: 'ConfigMap', data: { a: 'b' }, n: 1, none: null, list: [true], secret: { name: 'x' } }
  expect(redact(value)).toEqual(value)
  expect(redact({ kind: 'ConfigMapList', items: [{ data: { a: 'b' } }] })).toEqual({
    kind: 'ConfigMapList',
    items: [{ data: { a: 'b' } }],
  })
})

test('preserves the text around a credential', () => {
  expect(redactText('{"user":"a","password":"b c","n":1}')).toBe('{"user":"a","password":"[redacted]","n":1}')
  expect(redactText('kind: SecretList\nitems:\n- data:\n    a: x\n  metadata:\n    name: y')).toBe(
    'kind: SecretList\nitems:\n- data: [redacted]\n  metadata:\n    name: y',
  )
  expect(redactText('https://me:pw@host:1/x?password=a&b=c')).toBe(
    'https://[redacted]@host:1/x?password=[redacted]&b=c',
  )
})

test('logs circular references and byte arrays', () => {
  const cycle: Record<string, unknown> = { bytes: new Uint8Array(3), big: 5n }
  cycle.self = cycle
  const lines: string[] = []
  createLog({ write: line => void lines.push(line) }).warn('x', cycle)
  expect(lines[0]).toContain('[3 bytes]')
})

test('creates the file with mode 0600 and rotates it by size, keeping two backups', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'log-'))
  const file = path.join(folder, 'logs', 'gatehouse.log')
  const log = createLog(file, { maxBytes: 500 })
  for (let i = 0; i < 60; i++) log.info(`line ${i}`)
  log.close()
  expect(readdirSync(path.dirname(file)).sort()).toEqual([
    'gatehouse.log',
    'gatehouse.log.1',
    'gatehouse.log.2',
  ])
  if (process.platform !== 'win32') expect(statSync(file).mode & 0o777).toBe(0o600)
  expect(readFileSync(file, 'utf8')).toContain('line 59')
  rmSync(folder, { recursive: true })
})

/** Returns the size and line count of the log and its backups, newest first. */
function statLogFiles(file: string): readonly { readonly size: number; readonly lines: number }[] {
  return [file, `${file}.1`, `${file}.2`]
    .filter(name => existsSync(name))
    .map(name => ({ size: statSync(name).size, lines: readFileSync(name, 'utf8').split('\n').length - 1 }))
}

test('fills each file before rotating, even after many rotations', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'log-'))
  const file = path.join(folder, 'gatehouse.log')
  const sink = createRotatingFile(file, 1000)
  const line = `${'x'.repeat(99)}\n`
  for (let index = 0; index < 500; index++) sink.write(line)
  sink.close?.()
  const [current, ...backups] = statLogFiles(file)
  expect(current!.lines).toBeGreaterThan(0)
  // The line that exceeds the limit is the last one in its file.
  expect(backups).toEqual([
    { size: 1100, lines: 11 },
    { size: 1100, lines: 11 },
  ])
  rmSync(folder, { recursive: true })
})

test('rotates an already full log once, on the first write', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'log-'))
  const file = path.join(folder, 'gatehouse.log')
  writeFileSync(file, 'y'.repeat(4000))
  const sink = createRotatingFile(file, 1000)
  for (let index = 0; index < 3; index++) sink.write('line\n')
  sink.close?.()
  expect(readFileSync(file, 'utf8')).toBe('line\n'.repeat(3))
  expect(statSync(`${file}.1`).size).toBe(4000)
  expect(existsSync(`${file}.2`)).toBe(false)
  rmSync(folder, { recursive: true })
})

test('appends to an existing log after reopening', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'log-'))
  const file = path.join(folder, 'gatehouse.log')
  for (let run = 0; run < 12; run++) {
    const sink = createRotatingFile(file, 1000)
    sink.write(`${'x'.repeat(99)}\n`)
    sink.close?.()
  }
  expect(statLogFiles(file)).toEqual([
    { size: 100, lines: 1 },
    { size: 1100, lines: 11 },
  ])
  rmSync(folder, { recursive: true })
})

/** A path under a regular file cannot be created on any platform. */
const unwritablePath = path.join(import.meta.filename, 'gatehouse.log')

test('ignores write errors', () => {
  const log = createLog(unwritablePath)
  log.info('x')
  log.close()
  expect(existsSync(unwritablePath)).toBe(false)
})

test('emits connection statistics only when they change', async () => {
  let watches = 1
  let notifyCount = 0
  const info = { version: '0', host: 'serve', node: '', platform: '', settingsFile: '', logFile: '' } as const
  const connectionStats = () => [{ context: 'a', watches, requestsInFlight: 0, medianMs: null }]
  const diagnostics = createDiagnostics({ logFile: unwritablePath, clock: systemClock, env: {} })
  const handlers = diagnostics.handlers({
    info,
    connectionStats,
    openWatchCount: () => 0,
    settings: () => ({}),
    contexts: () => [],
    files: () => [],
  })
  const stream = handlers['diagnostics.connectionStats']({}, () => notifyCount++)
  await expect.poll(() => notifyCount).toBe(1)
  expect(stream.nextValue()).toEqual(connectionStats())
  expect(stream.nextValue()).toBeUndefined()
  watches = 2
  await expect.poll(() => notifyCount).toBe(2)
  stream.close()
})
