import { expect, it } from 'vitest'
import { escapeSarifText, formatSarif } from './sarif.ts'

it.each([
  ['plain, with [brackets] (and others)', 'plain, with [brackets] (and others)'],
  ['[click](https://example.com)', '[click\\](https://example.com)'],
  ['[a](1) [b](2)', '[a\\](1) [b\\](2)'],
])('escapes only link syntax: %j', (text, expected) => expect(escapeSarifText(text)).toBe(expected))

it('marks a run with gaps as unsuccessful and lists them', () => {
  const setup = { toolVersion: '1', rules: [], results: [], notes: ['n'] }
  const run = (gaps: readonly string[]) => JSON.parse(formatSarif({ ...setup, gaps })).runs[0].invocations[0]
  expect(run([]).executionSuccessful).toBe(true)
  expect(run(['[x](y)'])).toEqual({
    executionSuccessful: false,
    toolExecutionNotifications: [
      { level: 'warning', message: { text: '[x\\](y)' } },
      { level: 'note', message: { text: 'n' } },
    ],
  })
})
