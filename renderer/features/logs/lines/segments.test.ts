import { expect, it } from 'vitest'
import { splitSegments } from './segments.ts'

it('splits a line at style changes and leaves the rest unstyled', () => {
  expect(splitSegments('ERROR disk full', [{ length: 5, color: 1, isBold: true }], [])).toEqual([
    { text: 'ERROR', classes: ['color', 'bold'], color: 1 },
    { text: ' disk full', classes: [] },
  ])
})

it('splits spans at the boundaries of a search match', () => {
  expect(splitSegments('abcdef', [{ length: 3, color: 2 }], [{ from: 2, to: 4 }])).toEqual([
    { text: 'ab', classes: ['color'], color: 2 },
    { text: 'c', classes: ['color', 'match'], color: 2 },
    { text: 'd', classes: ['match'] },
    { text: 'ef', classes: [] },
  ])
})

it('marks invisible characters in every segment', () => {
  expect(splitSegments('a\u0000b\u202Ec', [{ length: 2, color: 4 }], [])).toEqual([
    { text: 'a⟨U+0000⟩', classes: ['color'], color: 4 },
    { text: 'b⟨U+202E⟩c', classes: [] },
  ])
})

it('clips spans and matches that extend past the text', () => {
  const segments = splitSegments(
    'short',
    [
      { length: 100, color: 1 },
      { length: 100, color: 2 },
    ],
    [{ from: 3, to: 50 }],
  )
  expect(segments.map(({ text }) => text).join('')).toBe('short')
  expect(segments.at(-1)).toEqual({ text: 'rt', classes: ['color', 'match'], color: 1 })
})

it('returns no segments for an empty line', () => {
  expect(splitSegments('', [{ length: 1, color: 1 }], [])).toEqual([])
})
