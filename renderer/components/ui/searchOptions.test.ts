import { expect, it } from 'vitest'
import { searchOptions } from './searchOptions.ts'

const options = [
  { id: 'a', label: 'shop/web-cache', aliases: ['web-cache'] },
  { id: 'b', label: 'shop/web', aliases: ['web'] },
  { id: 'c', label: 'blog/ada', aliases: ['ada'] },
  { id: 'User:ada', label: 'ada', aliases: ['ada'] },
]

it.each([
  ['web', 'b', true],
  [' shop/web ', 'b', true],
  ['ada', 'User:ada', true],
  ['User:ada', 'User:ada', true],
  ['Ada', 'c', false],
  ['we', 'a', false],
  ['10.0.0.1', undefined, false],
  ['', 'a', false],
])('searches for %j (top match: %s, exact: %s)', (text, id, expected) => {
  const { matches, isExact } = searchOptions(options, text)
  expect([matches[0]?.id, isExact]).toEqual([id, expected])
})
