import { mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { writeNewFile } from './newFile.ts'

let folder = ''
beforeEach(async () => {
  folder = await mkdtemp(path.join(tmpdir(), 'new-file-'))
})
afterEach(() => rm(folder, { recursive: true }))

it.each([
  ['audit.sarif.json', 'audit.sarif-2.json'],
  ['bundle.tar.gz', 'bundle-2.tar.gz'],
  ['audit.csv', 'audit-2.csv'],
  ['password', 'password-2'],
])('does not overwrite an existing %s', async (name, numberedName) => {
  const file = { folder: path.join(folder, 'new'), name, description: 'The file' }
  const firstPath = await writeNewFile({ ...file, content: 'one' })
  await writeNewFile({ ...file, content: 'two' })
  expect((await readdir(path.join(folder, 'new'))).sort()).toEqual([name, numberedName].sort())
  expect(await readFile(firstPath, 'utf8')).toBe('one')
  if (process.platform !== 'win32') expect((await stat(firstPath)).mode & 0o777).toBe(0o600)
})

it('prevents path traversal and requires an absolute folder', async () => {
  const written = await writeNewFile({ folder, name: '../../x.csv', content: '', description: 'The file' })
  expect(written).toBe(path.join(folder, 'x.csv'))
  for (const name of ['..', '../..', '.', ''])
    await expect(writeNewFile({ folder, name, content: '', description: 'The file' })).rejects.toThrow(
      /not a valid file name/,
    )
  await expect(
    writeNewFile({ folder: 'relative', name: 'x', content: '', description: 'The file' }),
  ).rejects.toThrow(/absolute/)
})
