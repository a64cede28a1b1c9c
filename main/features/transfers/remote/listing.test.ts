import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { listingScript } from './folder.ts'
import { maxListedFiles, parseListing } from './listing.ts'
import { parseTarErrors } from './tarErrors.ts'

let folder: string
let binDir: string
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'listing-'))
  binDir = mkdtempSync(path.join(tmpdir(), 'tools-'))
})
afterEach(() => {
  for (const dir of [folder, binDir]) rmSync(dir, { recursive: true, force: true })
})

/** Runs the script with only the given programs on PATH. */
function runScript(programs: readonly string[]) {
  for (const name of programs)
    symlinkSync(execFileSync('which', [name]).toString().trim(), path.join(binDir, name))
  const output = execFileSync('/bin/sh', ['-c', listingScript, 'sh', folder], {
    env: { PATH: binDir },
    maxBuffer: 16 * 1024 * 1024,
  })
  return { format: output.toString('latin1').split('\0')[0], ...parseListing(output) }
}

const unusualNames = [
  'plain',
  'two  words ',
  '-rf',
  '.hidden',
  '..two dots',
  'new\nline',
  '\n- 0 0 fake',
  'd 4 5 fake',
  'tab\tand $(touch x) `y` "q" \'s\' \\',
  '*',
  'zażółć 🦉',
]

describe.skipIf(process.platform !== 'linux')('listingScript', () => {
  const variants = [
    { format: 'find', programs: ['find'] },
    { format: 'stat', programs: ['stat', 'readlink'] },
    { format: 'test', programs: ['readlink'] },
  ]
  it.each(variants)('handles unusual file names using the $format command', ({ format, programs }) => {
    for (const name of unusualNames) {
      writeFileSync(path.join(folder, name), 'x'.repeat(7), { mode: 0o640 })
      utimesSync(path.join(folder, name), 1_700_000_000, 1_700_000_000)
    }
    mkdirSync(path.join(folder, 'inner'))
    symlinkSync('inner', path.join(folder, 'to\nfolder'))
    symlinkSync('a/b\nc', path.join(folder, 'broken-link'))
    const listing = runScript(programs)
    expect([listing.format, listing.isComplete]).toEqual([format, true])
    const byName = new Map(listing.files.map(file => [file.name, file]))
    expect([...byName.keys()].sort()).toEqual([...unusualNames, 'inner', 'to\nfolder', 'broken-link'].sort())
    for (const name of unusualNames) {
      const expected =
        format === 'test'
          ? { size: 0, mode: '', modifiedAt: null }
          : { size: 7, mode: '-rw-r-----', modifiedAt: 1.7e12 }
      expect(byName.get(name)).toEqual({ name, type: 'file', target: '', ...expected })
    }
    expect(byName.get('inner')).toMatchObject({ type: 'folder' })
    expect(byName.get('to\nfolder')).toMatchObject({ type: 'link', target: 'inner', isFolderLink: true })
    expect(byName.get('broken-link')).toMatchObject({ type: 'link', target: 'a/b\nc' })
    expect(byName.get('broken-link')?.isFolderLink).toBeUndefined()
  })

  it.each(variants)('lists an empty folder using the $format command', ({ format, programs }) => {
    expect(runScript(programs)).toEqual({ format, files: [], isComplete: true })
  })

  it('stops after the file limit', () => {
    for (let index = 0; index < maxListedFiles + 50; index++)
      writeFileSync(path.join(folder, `file-${index}`), '')
    expect(runScript(['stat']).files).toHaveLength(maxListedFiles + 1)
  })
})

it('flags a truncated listing and keeps its complete entries', () => {
  const output = Buffer.from('find\0ff 1 1.5 -rw-r--r-- a\0\0ff 2 2.5 -rw-r--r-- b\0\0')
  expect(parseListing(output)).toMatchObject({
    isComplete: true,
    files: [{ name: 'a', modifiedAt: 1500 }, { name: 'b' }],
  })
  expect(parseListing(output.subarray(0, -4))).toMatchObject({ isComplete: false, files: [{ name: 'a' }] })
})

it('parses GNU and BusyBox tar errors', () => {
  const stderr = [
    "tar: Removing leading `/' from member names",
    'tar: ./secret/key: Cannot open: Permission denied',
    "tar: can't open './other': Permission denied",
    'tar: ./log: file changed as we read it',
    'tar: Exiting with failure status due to previous errors',
    '',
  ]
  expect(parseTarErrors(stderr.join('\n'))).toEqual([
    { path: './secret/key', reason: 'Cannot open: Permission denied.' },
    { path: './other', reason: 'Permission denied.' },
    { path: './log', reason: 'File changed as we read it.' },
  ])
})
