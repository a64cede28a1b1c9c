import { describe, expect, it } from 'vitest'
import { listFunctions } from './functions.ts'

const findFunction = (minor: number, name: string) => listFunctions(minor).find(entry => entry.name === name)

describe('listFunctions', () => {
  it.each([
    ['startsWith', 26, true],
    ['quantity', 27, false],
    ['quantity', 28, true],
    ['semver', 32, false],
    ['semver', 33, true],
    ['isSorted', 26, true],
    ['has', 26, true],
    ['transformList', 31, false],
  ])('%s is available in 1.%i: %s', (name, minor, isAvailable) =>
    expect(findFunction(minor, name) !== undefined).toBe(isAvailable),
  )

  it('includes receivers and the signature', () => {
    expect(findFunction(36, 'startsWith')).toEqual({
      name: 'startsWith',
      isMember: true,
      receivers: ['string'],
      signature: '(string) -> bool',
    })
  })

  it('excludes operators and duplicates', () => {
    const keys = listFunctions(36).map(({ name, isMember }) => `${name} ${isMember}`)
    expect(new Set(keys).size).toBe(keys.length)
    expect(keys.every(key => /^[a-z]/i.test(key))).toBe(true)
  })
})
