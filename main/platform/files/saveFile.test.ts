import { execFileSync } from 'node:child_process'
import { globSync, lstatSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { saveFile, saveFileSync } from './saveFile.ts'

const isWindows = process.platform === 'win32'
let folder: string
let file: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'save-file-'))
  file = join(folder, 'data')
  saveFileSync(file, 'old')
})
afterEach(() => rmSync(folder, { recursive: true }))

describe.each(Object.entries({ saveFile, saveFileSync }))('%s', (name, save) => {
  it.skipIf(isWindows)('fails on a short write, and keeps the old content', () => {
    const script = `import { ${name} as save } from '${new URL('saveFile.ts', import.meta.url)}'
      try { await save(process.argv[1], 'x'.repeat(6008)) } catch (error) { console.log(error.code) }`
    const args = ['-c', 'ulimit -f 4; exec "$@"', 'sh', process.execPath, '-e', script, file]
    expect(execFileSync('sh', args, { encoding: 'utf8', env: { PATH: process.env.PATH } })).toBe('EFBIG\n')
    expect(readFileSync(file, 'utf8')).toBe('old')
    expect(readdirSync(folder)).toEqual(['data'])
  })

  it('does not replace a file with a new one', async () => {
    await expect(async () => save(file, 'new', { isNew: true })).rejects.toThrow('EEXIST')
    expect(readFileSync(file, 'utf8')).toBe('old')
  })

  it.skipIf(isWindows)('writes through a symbolic link, for the owner only', async () => {
    symlinkSync(file, join(folder, 'link'))
    await save(join(folder, 'link'), 'Grüße', { spareBytes: 100 })
    expect(readFileSync(file, 'utf8')).toBe('Grüße')
    expect(lstatSync(file).mode & 0o777).toBe(0o600)
  })
})

it('is the only code that saves files', () => {
  const main = join(import.meta.dirname, '../..')
  const writers = globSync('**/*.ts', { cwd: main })
    .filter(name => !name.endsWith('.test.ts'))
    .filter(name =>
      /\b((write|append)File(Sync)?|writeSync|createWriteStream|handle\.write)\(/.test(
        readFileSync(join(main, name), 'utf8'),
      ),
    )
  expect(writers.map(name => name.replaceAll('\\', '/')).sort()).toEqual([
    'cli/outputErrors.ts', // Standard output.
    'cluster/kubeconfig/lockedFile.ts', // An empty lock file.
    'features/transfers/unpack/contentFile.ts', // Unpacks into a temporary folder.
    'features/writes/history/writeHistory.ts', // Appends lines.
    'platform/diagnostics/rotation.ts', // Appends lines.
    'platform/files/saveFile.ts',
    'platform/files/tempFolder.ts', // Copies in a temporary folder.
  ])
})
