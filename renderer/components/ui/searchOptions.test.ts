import { expect, it } from 'vitest'
import { searchOptions } from './searchOptions.ts'

const options = [
  { id: 'a', label: 'shop/web-cache', words: ['web-cache'] },
  { id: 'b', label: 'shop/web', words: ['web'] },
  { id: 'c', label: 'blog/ada', words: ['ada'] },
  { id: 'User:ada', label: 'ada', words: ['ada'] },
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
])('for "%s", ranks %s first, with an exact match: %s', (text, id, expected) => {
  const { found, isExact } = searchOptions(options, text)
  expect([found[0]?.id, isExact]).toEqual([id, expected])
})
