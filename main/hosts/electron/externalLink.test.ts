import { expect, it } from 'vitest'
import { parseExternalLink } from './externalLink.ts'

it.each([
  ['HTTP://Example.test:8080/a?b#c', 'http://example.test:8080/a?b#c', 'example.test:8080'],
  ['https://bank.test@other.test/', 'https://bank.test@other.test/', 'other.test'],
  ['https://\u0430pple.test/', 'https://xn--pple-43d.test/', 'xn--pple-43d.test'],
  ['https://example.test/a\u202eb "c"\n', 'https://example.test/a%E2%80%AEb%20%22c%22', 'example.test'],
])('returns the normalized URL and actual host of %j', (text, href, host) => {
  expect(parseExternalLink(text)).toMatchObject({ href, host })
})

it.each([
  'file:///tmp/a',
  'javascript:void 0',
  'smb://example.test/a',
  'gatehouse://c/prod',
  'https://',
  '/a',
  '',
])('rejects %j', text => expect(() => parseExternalLink(text)).toThrow('not a valid HTTP or HTTPS URL'))

it('rejects a link that is too long to open', () => {
  expect(() => parseExternalLink(`https://example.test/${'a'.repeat(3000)}`)).toThrow('longer than 2081')
})
