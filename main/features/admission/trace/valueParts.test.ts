import { expect, it } from 'vitest'
import { ValueParts } from './valueParts.ts'

const mark = '\u{F0000}'
const value = 'postgres://admin:C0rrect-h0rse-8attery@db.shop/orders'

it.each([
  ['masks a truncated value', `got ${value.slice(0, 30)}…`, `got ${mark}…`],
  ['masks an eight-character fragment', `x ${value.slice(17, 25)} y`, `x ${mark} y`],
  ['masks the whole value', `"${value}"`, `"${mark}"`],
  ['ignores a seven-character fragment', value.slice(17, 24), value.slice(17, 24)],
  ['ignores ordinary words in the value', 'orders in shop/orders', 'orders in shop/orders'],
  ['ignores unrelated text', 'a text of something else', 'a text of something else'],
])('%s', (_name, text, expected) => {
  expect(new ValueParts([value]).replaced(text)).toBe(expected)
})

it('does not mask ordinary words from a file stored in a Secret', () => {
  const parts = new ValueParts(['apiVersion: v1\nnamespace: shop\ntoken: Zm9vYmFyYmF6\n'])
  expect(parts.replaced('namespace apiVersion')).toBe('namespace apiVersion')
  expect(parts.replaced('token Zm9vYmFy')).toBe(`token ${mark}`)
})
