import { expect, it } from 'vitest'
import { csvTable } from './csv.ts'
import { escapeMarkdown, markdownTable } from './markdown.ts'

it.each([
  ['plain-name.v1', 'plain-name.v1'],
  ['<img src=x>', '\\<img src=x\\>'],
  ['![a](b) `c` *d* &lt;', '\\!\\[a\\](b) \\`c\\` \\*d\\* \\&lt;'],
  ['https://a.example www.b.example', 'https\\://a.example www\\.b.example'],
  ['  - item', '\\- item'],
  ['\n1. item\n# title', '1\\. item \\# title'],
  ['@team #12 me@a.example', '\\@<!-- -->team \\#<!-- -->12 me\\@a.example'],
  ['{{ x }} $y$', '\\{\\{ x \\}\\} \\$y\\$'],
  ['a\u202Eb\u2028c\uFEFF\u001B', 'a⟨U+202E⟩b⟨U+2028⟩c⟨U+FEFF⟩⟨U+001B⟩'],
])('escapes %j for Markdown', (text, expected) => {
  expect(escapeMarkdown(text)).toBe(expected)
})

it('keeps pipes, backslashes and line breaks inside their Markdown cell', () => {
  expect(
    markdownTable([
      ['A', 'B'],
      ['x\\|y\nz', 'end\\'],
    ]),
  ).toBe('| A | B |\n| --- | --- |\n| x\\\\\\|y z | end\\\\ |\n')
})

it('writes CSV without formulas or hidden characters, and ends it with the gaps', () => {
  const rows = [
    ['Name', 'State', 'Note'],
    ['=1+1', 'Unknown', 'a\u202E,"b"'],
  ]
  expect(csvTable({ rows, gaps: ['@forbidden', '@forbidden'] }).split('\r\n')).toEqual([
    'Name,State,Note',
    `"'=1+1",Unknown,"a⟨U+202E⟩,""b"""`,
    `Incomplete,"'@forbidden",`,
    '',
  ])
})
