import { expect, it } from 'vitest'
import { withColumnWidth } from './useColumnPreferences.ts'

it.each([
  ['Name', 200, { Age: 60, Name: 200 }],
  ['Age', 90, { Age: 90 }],
  ['Age', null, {}],
] as const)('sets the width of %s to %s', (column, pixels, expected) => {
  expect(withColumnWidth({ Age: 60 }, column, pixels)).toEqual(expected)
})
