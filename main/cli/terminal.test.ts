import { PassThrough } from 'node:stream'
import { expect, it } from 'vitest'
import { escapeForTerminal, escapeTerminalOutput, hangingIndent } from './terminal.ts'

it.each([
  ['\u001B]0;title\u0007', '⟨U+001B⟩]0;title⟨U+0007⟩'],
  ['\u009B5n', '⟨U+009B⟩5n'],
  ['good\rbad', 'good⟨U+000D⟩bad'],
  ['invoice\u202Egnp.exe', 'invoice⟨U+202E⟩gnp.exe'],
  ['pay\u200Bments', 'pay⟨U+200B⟩ments'],
  ['one\r\ntwo\tthree\n', 'one\r\ntwo\tthree\n'],
])('%j is shown as %j', (text, expected) => {
  expect(escapeForTerminal(text)).toBe(expected)
})

it('escapes text written to a stream', () => {
  const stream = new PassThrough() as unknown as NodeJS.WriteStream
  escapeTerminalOutput(stream)
  stream.write('\u001B[2Jname\n')
  expect(String(stream.read())).toBe('⟨U+001B⟩[2Jname\n')
})

it('indents continuation lines', () => {
  expect(hangingIndent('denied\r\n0 findings\rok')).toBe('denied\n  0 findings ok')
})
