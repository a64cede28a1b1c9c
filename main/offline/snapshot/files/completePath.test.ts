import path from 'node:path'
import { expect, it } from 'vitest'
import { setUpTempFolder } from '#test/support/snapshotReader.ts'
import { completePath } from './completePath.ts'

const folder = setUpTempFolder()

it.each([
  ['/ba', ['/backup.yaml', '/backups/']],
  ['/backups/', ['/backups/a.tar', '/backups/b.zip']],
  ['/backups', ['/backups/']],
  ['/.h', ['/.hidden']],
  ['/', ['/backup.yaml', '/backups/', '/x']],
  ['/missing/x', []],
])('completes %s', async (input, expected) => {
  for (const name of ['backup.yaml', 'backups/a.tar', 'backups/b.zip', 'x', '.hidden'])
    await folder.write(name, '')
  const [prefix, suffixes] = [path.normalize(input), expected.map(path.normalize)]
  expect(await completePath(folder.path + prefix, '/home/user')).toEqual(
    suffixes.map(suffix => folder.path + suffix),
  )
  expect(await completePath(`~${prefix}`, folder.path)).toEqual(suffixes.map(suffix => `~${suffix}`))
})

it.each([
  ['', [`~${path.sep}`]],
  ['~', [`~${path.sep}`]],
  ['relative/x', []],
])('%j completes to %j', async (input, expected) => {
  expect(await completePath(input, folder.path)).toEqual(expected)
})
