import { expect, it } from 'vitest'
import { escapeSarifText, formatSarif } from './sarif.ts'

it.each([
  ['plain, with [brackets] (and others)', 'plain, with [brackets] (and others)'],
  ['[click](https://example.com)', '[click\\](https://example.com)'],
  ['[a](1) [b](2)', '[a\\](1) [b\\](2)'],
])('escapes only link syntax: %j', (text, expected) => expect(escapeSarifText(text)).toBe(expected))

it('marks a run with gaps as unsuccessful and lists them', () => {
  const baseRun = { toolVersion: '1', rules: [], results: [], notes: ['n'] }
  const getInvocation = (gaps: readonly string[]) =>
    JSON.parse(formatSarif({ ...baseRun, gaps })).runs[0].invocations[0]
  expect(getInvocation([]).executionSuccessful).toBe(true)
  expect(getInvocation(['[x](y)'])).toEqual({
    executionSuccessful: false,
    toolExecutionNotifications: [
      { level: 'warning', message: { text: '[x\\](y)' } },
      { level: 'note', message: { text: 'n' } },
    ],
  })
})
