import { generateKeyPairSync, randomBytes } from 'node:crypto'
import { expect, test } from 'vitest'
import { KnownSecrets } from './knownSecrets.ts'

const randomToken = (): string => randomBytes(33).toString('base64url')
const generatePrivateKey = (): string =>
  generateKeyPairSync('ec', { namedCurve: 'P-521' }).privateKey.export({
    type: 'pkcs8',
    format: 'pem',
  }) as string

const isMasked = (secrets: KnownSecrets, value: string): boolean =>
  [value, JSON.stringify(value), Buffer.from(value).toString('base64')].every(
    text => !/[\w-]{16}/.test(secrets.mask(`quoted ${text}`)),
  )

test('evicts only the oldest tokens and keeps the rest fully masked', () => {
  const secrets = new KnownSecrets()
  const tokens = Array.from({ length: 1500 }, randomToken)
  for (const value of tokens) secrets.add(value)
  const masked = tokens.map(value => isMasked(secrets, value))
  const firstMasked = masked.indexOf(true)
  expect(masked.slice(firstMasked)).toEqual(masked.slice(firstMasked).map(() => true))
  expect(masked.length - firstMasked).toBe(secrets.size)
  expect(secrets.size).toBeGreaterThan(300)
  expect(secrets.size).toBeLessThan(1500)
})

test('adding a secret again prevents its eviction, or restores it after eviction', () => {
  const secrets = new KnownSecrets()
  const refreshed = randomToken()
  const [evicted = '', ...others] = Array.from({ length: 1500 }, randomToken)
  secrets.add(refreshed, evicted)
  for (const value of others) secrets.add(value, refreshed)
  expect([isMasked(secrets, refreshed), isMasked(secrets, evicted)]).toEqual([true, false])
  secrets.add(evicted)
  expect(isMasked(secrets, evicted)).toBe(true)
})

test('keeps recent tokens when large keys are added', () => {
  const secrets = new KnownSecrets()
  const values = Array.from({ length: 60 }, (_, index) =>
    index % 2 === 0 ? randomToken() : generatePrivateKey(),
  )
  for (const value of values) secrets.add(value)
  for (const recent of values.slice(-20)) expect(isMasked(secrets, recent.trim())).toBe(true)
})

test('never evicts the only secret, however large', () => {
  const secrets = new KnownSecrets()
  const lines = Array.from({ length: 2000 }, randomToken)
  secrets.add(lines.join('\n'))
  expect(secrets.mask(lines[7] ?? '')).toBe('[redacted]')
})
