import { expect, it } from 'vitest'
import { FragmentMatcher } from './fragmentMatcher.ts'

/** The private-use character that replaces masked text. */
const placeholder = '\u{F0000}'
const secretValue = 'postgres://admin:C0rrect-h0rse-8attery@db.shop/orders'

it.each([
  ['masks a truncated value', `got ${secretValue.slice(0, 30)}…`, `got ${placeholder}…`],
  ['masks an eight-character fragment', `x ${secretValue.slice(17, 25)} y`, `x ${placeholder} y`],
  ['masks the whole value', `"${secretValue}"`, `"${placeholder}"`],
  ['ignores a seven-character fragment', secretValue.slice(17, 24), secretValue.slice(17, 24)],
  ['ignores ordinary words in the value', 'orders in shop/orders', 'orders in shop/orders'],
  ['ignores unrelated text', 'some unrelated log message', 'some unrelated log message'],
])('%s', (_name, text, expected) => {
  expect(new FragmentMatcher([secretValue]).replace(text)).toBe(expected)
})

it('does not mask ordinary words from a file stored in a Secret', () => {
  const matcher = new FragmentMatcher(['apiVersion: v1\nnamespace: shop\ntoken: Zm9vYmFyYmF6\n'])
  expect(matcher.replace('namespace apiVersion')).toBe('namespace apiVersion')
  expect(matcher.replace('token Zm9vYmFy')).toBe(`token ${placeholder}`)
})
