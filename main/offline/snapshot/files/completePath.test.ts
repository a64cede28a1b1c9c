import path from 'node:path'
import { expect, it } from 'vitest'
import { folderForEachTest } from '#test/support/snapshotReader.ts'
import { completePath } from './completePath.ts'

const folder = folderForEachTest()

it.each([
  ['/du', ['/dump.yaml', '/dumps/']],
  ['/dumps/', ['/dumps/a.tar', '/dumps/b.zip']],
  ['/dumps', ['/dumps/']],
  ['/.h', ['/.hidden']],
  ['/', ['/dump.yaml', '/dumps/', '/x']],
  ['/nothing/x', []],
])('completes %s', async (typed, expected) => {
  for (const name of ['dump.yaml', 'dumps/a.tar', 'dumps/b.zip', 'x', '.hidden']) await folder.write(name, '')
  const [start, ends] = [path.normalize(typed), expected.map(path.normalize)]
  expect(await completePath(folder.path + start, '/home/nobody')).toEqual(ends.map(end => folder.path + end))
  expect(await completePath(`~${start}`, folder.path)).toEqual(ends.map(end => `~${end}`))
})

it.each([
  ['', [`~${path.sep}`]],
  ['~', [`~${path.sep}`]],
  ['relative/x', []],
])('%j completes to %j', async (typed, expected) => {
  expect(await completePath(typed, folder.path)).toEqual(expected)
})
