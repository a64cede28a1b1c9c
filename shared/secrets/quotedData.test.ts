import { expect, it } from 'vitest'
import { maskQuotedSecrets } from './quotedData.ts'

const values = ['§§', '§"}§', '},§', '§\\', '§] §', '§\n§', '{"a":"§"} §']
const toJson = (value: string): string => JSON.stringify({ data: { a: value, b: '§' }, kind: 'Secret' })
const quotations: Readonly<Record<string, (value: string) => string>> = {
  'a patch error': value => `"" is invalid: patch: Invalid value: ${JSON.stringify(toJson(value))}: bad port`,
  JSON: toJson,
  'indented JSON': value => JSON.stringify({ stringData: { a: value, b: '§' } }, null, 2),
  'a Go map': value => `map[data:map[a:${value} b:§] kind:Secret]`,
  'Go syntax': value => `{"data":map[string]interface {}{"a":${JSON.stringify(value)}}}`,
  YAML: value => `\ndata:\n  a: ${value}`,
  'a decoder excerpt': value => `error found in #10 byte of ...|${value}|..., bigger context ...|§|...`,
  'an apply error': value => `(a/db; /v1, Kind=Secret): .stringData.a: expected string, got ${value}`,
}

it.each(Object.entries(quotations))('hides data in %s, however it is escaped or cut off', (_name, quote) => {
  for (const value of values) {
    const message = `Secret db failed: ${quote(value)}`
    for (const text of [message, JSON.stringify(message), JSON.stringify(JSON.stringify(message))]) {
      expect(maskQuotedSecrets(text)).toContain('Secret db failed')
      for (let end = text.indexOf('§'); end <= text.length; end++)
        expect(maskQuotedSecrets(text.slice(0, end))).not.toContain('§')
    }
  }
})

it('keeps the cause that follows a quotation', () => {
  expect(maskQuotedSecrets(`${toJson('§')}: bad port`)).toBe(
    '{"data":(hidden: Secret value),"kind":"Secret"}: bad port',
  )
})

it.each([
  'secret "db" not found',
  'ConfigMap {"data":{"a":"b"}}',
  'Secret {"metadata":{"name":"db"},"data":{}}',
])('keeps %s', message => expect(maskQuotedSecrets(message)).toBe(message))
