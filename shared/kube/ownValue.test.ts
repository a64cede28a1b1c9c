import { expect, it } from 'vitest'
import { ownValue } from './access.ts'

it.each([...Object.getOwnPropertyNames(Object.prototype)])('ignores the inherited property %s', key => {
  expect(ownValue({ a: 1 }, key)).toBeUndefined()
  expect(ownValue(JSON.parse(`{${JSON.stringify(key)}:1}`) as Record<string, number>, key)).toBe(1)
})

it('returns own properties and tolerates a missing record', () => {
  expect(ownValue({ a: 1 }, 'a')).toBe(1)
  expect(ownValue(null, 'a')).toBeUndefined()
  expect(ownValue(undefined, 'a')).toBeUndefined()
})
