import { expect, test } from 'vitest'
import { parsePluginOutput } from './pluginOutput.ts'

test('keeps a device login URL intact and removes colors', () => {
  const url = 'https://login.test/device?code=WXYZ-1234'
  expect(parsePluginOutput(`Open \x1b[1m${url}\x1b[0m.\r\n`)).toEqual([
    { text: 'Open ' },
    { text: url, url },
    { text: '.\n' },
  ])
})

test.each(['file:///tmp/a', 'vscode://a', 'https://login.test@other.test/'])('does not link %s', text => {
  expect(parsePluginOutput(text).filter(part => part.url)).toEqual([])
})

test.each(['Bearer hunter2hunter2', 'https://a.test/?access_token=hunter2', 'https://me:hunter2@a.test/'])(
  'masks %s',
  text => {
    expect(
      parsePluginOutput(text)
        .map(part => part.text)
        .join(''),
    ).not.toContain('hunter2')
  },
)
