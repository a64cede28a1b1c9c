import { describe, expect, it } from 'vitest'
import { listFunctions } from './functions.ts'

const findFunction = (minor: number, name: string) => listFunctions(minor).find(entry => entry.name === name)

describe('listFunctions', () => {
  it.each([
    ['includes', 'startsWith', 26],
    ['omits', 'quantity', 27],
    ['includes', 'quantity', 28],
    ['omits', 'semver', 32],
    ['includes', 'semver', 33],
    ['includes', 'isSorted', 26],
    ['includes', 'has', 26],
    ['omits', 'transformList', 31],
  ])('%s %s for Kubernetes 1.%i', (expected, name, minor) =>
    expect(findFunction(minor, name) !== undefined).toBe(expected === 'includes'),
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
