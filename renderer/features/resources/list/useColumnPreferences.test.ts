import { expect, it } from 'vitest'
import { withColumnWidth } from './useColumnPreferences.ts'

it.each([
  ['adds a width for a new column', 'Name', 200, { Age: 60, Name: 200 }],
  ['replaces an existing width', 'Age', 90, { Age: 90 }],
  ['removes the width when given null', 'Age', null, {}],
] as const)('%s', (_title, column, pixels, expected) => {
  expect(withColumnWidth({ Age: 60 }, column, pixels)).toEqual(expected)
})
