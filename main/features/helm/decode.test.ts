import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { decodeRelease } from './decode.ts'
import { releaseLimits } from './limits.ts'

const release = { name: 'web', info: { status: 'deployed' }, config: { password: 'hunter2-é' } }
const json = JSON.stringify(release)
const base64 = (bytes: string | Buffer): string => Buffer.from(bytes).toString('base64')
const doubleBase64 = (bytes: string | Buffer): string => base64(base64(bytes))
const decode = (data: string) => decodeRelease({ kind: 'Secret', name: 'web.v1', data })

it('decodes both storage drivers, with or without gzip and line breaks', () => {
  expect(decode(doubleBase64(gzipSync(json)))).toEqual(release)
  expect(decode(doubleBase64(json))).toEqual(release)
  expect(decode(base64(`${base64(gzipSync(json)).replace(/.{76}/g, '$&\r\n')}\n`))).toEqual(release)
  expect(decodeRelease({ kind: 'ConfigMap', name: 'web.v1', data: base64(gzipSync(json)) })).toEqual(release)
})

it.each([
  ['empty data', '', 'data.release is missing'],
  ['a size placeholder', '1840 bytes long', 'not valid base64'],
  ['a redacted value', base64('<redacted>'), 'not valid base64'],
  ['truncated gzip', doubleBase64(gzipSync(json).subarray(0, 30)), 'not valid gzip'],
  ['truncated JSON', doubleBase64(gzipSync(json.slice(0, -1))), 'not valid JSON'],
  ['plain text', doubleBase64('hunter2'), 'not valid JSON'],
  ['JSON null', doubleBase64('null'), 'not a Helm release'],
  ['a malformed info field', doubleBase64('{"name":"web","info":[]}'), 'not a Helm release'],
])('rejects %s, naming the Secret and the cause but not the content', (_name, data, cause) => {
  expect(() => decode(data)).toThrow(new RegExp(`^Cannot read Secret web.v1: (?!.*hunter2).*${cause}`))
})

it('rejects a gzip bomb and oversized data', () => {
  const bomb = Buffer.concat(Array(200).fill(gzipSync(Buffer.alloc(10_000_000))))
  expect(() => decode(doubleBase64(bomb))).toThrow('the decompressed release exceeds the limit of 32')
  expect(() => decode('A'.repeat(releaseLimits.storedBytes + 4))).toThrow(
    'the stored release exceeds the limit of 4',
  )
})

const encodeWithConfig = (config: string): string =>
  doubleBase64(gzipSync(`{"name":"web","info":{},"config":${config}}`))

it.each([
  ['600,000 keys and values', `[${'{},'.repeat(releaseLimits.nodes)}{}]`],
  ['100 levels of nesting', `${'['.repeat(100)}${']'.repeat(100)}`],
  ['16,000,000 characters of indentation', `${'['.repeat(90)}${'1,'.repeat(100_000)}1${']'.repeat(90)}`],
  ['1,000,000 lines', JSON.stringify('\n'.repeat(releaseLimits.lines + 1))],
])('rejects a small release that expands to more than %s', (limit, config) => {
  expect(() => decode(encodeWithConfig(config))).toThrow(
    `Cannot read Secret web.v1: the release exceeds the limit of ${limit}.`,
  )
})

it('does not count brackets inside strings as structure', () => {
  const text = `\\"${'['.repeat(200)}\\`
  expect(decode(encodeWithConfig(JSON.stringify([text, text]))).config).toEqual([text, text])
})
