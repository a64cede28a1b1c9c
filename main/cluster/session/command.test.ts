import { expect, test } from 'vitest'
import { getCommandCandidates, getSpawnArguments, normalizeEnvironment } from './command.ts'
import { runProcess } from './process.ts'

test('Windows lookup uses Path and PATHEXT', () => {
  const env = { Path: '"C:\\My Tools";.;', PathExt: '.EXE;.CMD' }
  expect(getCommandCandidates('az', env, 'win32')).toEqual(['C:\\My Tools\\az.exe', 'C:\\My Tools\\az.cmd'])
  expect(getCommandCandidates('D:\\az.cmd', env, 'win32')[0]).toBe('D:\\az.cmd')
  expect(normalizeEnvironment({ PATH: 'a', Path: 'b' }, 'win32')).toEqual({ PATH: 'b' })
})

test('lookup ignores relative PATH entries', () => {
  expect(getCommandCandidates('aws', { PATH: '.::bin:/usr/bin' }, 'linux')).toEqual(['/usr/bin/aws'])
})

test.each([
  ['get-token', 'get-token'],
  ['', '""'],
  ['R&D team', '"R&D team"'],
  ['say "a|b"', '"say ""a|b"""'],
  ['%USER%', '"%%cd:~,%USER%%cd:~,%"'],
  ['C:\\dir\\', '"C:\\dir\\\\"'],
])('quotes the batch file argument %j', (argument, quoted) => {
  expect(
    getSpawnArguments(
      { command: 'C:\\My Tools\\az.CMD', args: [argument], env: { SystemRoot: 'D:\\Win' } },
      'win32',
    ),
  ).toEqual({
    file: 'D:\\Win\\System32\\cmd.exe',
    args: ['/e:on', '/v:off', '/d', '/s', '/c', `""C:\\My Tools\\az.CMD" ${quoted}"`],
    windowsVerbatimArguments: true,
  })
})

test('only Windows batch files go through cmd.exe, which cannot pass line breaks', () => {
  const batch = { command: 'a.bat', args: ['a\nb'], env: {} }
  expect(() => getSpawnArguments(batch, 'win32')).toThrow('line break')
  expect(getSpawnArguments(batch, 'linux').file).toBe('a.bat')
  expect(getSpawnArguments({ ...batch, command: 'a.exe' }, 'win32').args).toEqual(batch.args)
})

test('returns a failed outcome if spawn throws', async () => {
  const { signal } = new AbortController()
  expect(await runProcess({ command: process.execPath, args: ['a\0'], env: {}, signal })).toEqual({
    type: 'failed',
    reason: 'ERR_INVALID_ARG_VALUE',
  })
})
