import { execFileSync } from 'node:child_process'
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { TarReader } from './reader.ts'
import { createTarPadding, encodeTarHeader, tarEnd } from './writer.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'tar-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** bsdtar needs a UTF-8 locale for these names. On macOS it would also add `._` files for extended attributes. */
const env = {
  ...process.env,
  LC_ALL: process.platform === 'darwin' ? 'en_US.UTF-8' : 'C.UTF-8',
  COPYFILE_DISABLE: '1',
}

// Windows does not allow some of these names. macOS may normalize the accents.
const names = [
  'plain',
  'two words',
  'a\nline\tand "quotes" \\ $(x)',
  '-rf',
  'zażółć 🦉',
  'e\u0301 and é',
  `${'long '.repeat(40)}end`,
  `deep/${'d'.repeat(90)}/${'e'.repeat(90)}/file`,
]

async function* toChunks(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let offset = 0; offset < bytes.length; offset += size) yield bytes.subarray(offset, offset + size)
}

it.skipIf(process.platform === 'win32').each(['gnu', 'pax', 'ustar'])(
  'reads %s archives created by the system tar',
  async format => {
    const supportedNames = names.filter(
      name => format !== 'ustar' || Buffer.byteLength(path.basename(name)) < 100,
    )
    for (const name of supportedNames) {
      mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
      writeFileSync(path.join(folder, name), `content of ${name}`)
    }
    symlinkSync('somewhere/else', path.join(folder, 'link'))
    const isBsd = execFileSync('tar', ['--version']).includes('bsdtar')
    const formatArg = isBsd && format === 'gnu' ? 'gnutar' : format
    const bytes = execFileSync('tar', ['cf', '-', `--format=${formatArg}`, '-C', folder, '.'], { env })
    for (const size of [1000, 7, bytes.length]) {
      const reader = new TarReader(toChunks(bytes, size))
      const contents = new Map<string, string>()
      for await (const item of reader.items()) {
        if (item.type === 'corrupt') throw new Error('unexpected corrupt header')
        expect(item.problem).toBe('')
        const chunks: Uint8Array[] = []
        for await (const chunk of item.content) chunks.push(chunk)
        if (item.type === 'file')
          contents.set(item.path.slice(2).normalize(), Buffer.concat(chunks).toString())
        if (item.type === 'symlink') expect(item.target).toBe('somewhere/else')
      }
      expect(reader.hasEndMarker).toBe(true)
      expect([...contents].sort()).toEqual(
        supportedNames.map(name => [name.normalize(), `content of ${name}`]).sort(),
      )
    }
  },
)

it('skips unread and partially read entries', async () => {
  const file = (name: string, size: number) =>
    Buffer.concat([
      encodeTarHeader({ type: 'file', path: name, linkTarget: '', mode: 0o644, size, modified: 0 }),
      Buffer.alloc(size, 'x'),
      createTarPadding(size),
    ])
  const bytes = Buffer.concat([file('a', 5000), file('b', 0), file('c', 1024), file('d', 1), tarEnd])
  const seen: string[] = []
  for await (const item of new TarReader(toChunks(bytes, 700)).items()) {
    if (item.type === 'corrupt') throw new Error('unexpected corrupt header')
    seen.push(`${item.path} ${item.size}`)
    if (item.path === 'a') for await (const _ of item.content) break
  }
  expect(seen).toEqual(['a 5000', 'b 0', 'c 1024', 'd 1'])
})

it.skipIf(process.platform === 'win32')(
  'writes archives with unusual file names that the system tar can extract',
  () => {
    const content = Buffer.from('content')
    const parts: Uint8Array[] = []
    const add = (entry: Partial<Parameters<typeof encodeTarHeader>[0]>, bytes = Buffer.alloc(0)) => {
      const defaults = {
        type: 'file',
        path: '',
        linkTarget: '',
        mode: 0o640,
        modified: 1_700_000_000_000,
      } as const
      parts.push(
        encodeTarHeader({ ...defaults, ...entry, size: bytes.length }),
        bytes,
        createTarPadding(bytes.length),
      )
    }
    add({ type: 'folder', path: 'c', mode: 0o750 })
    for (const name of names) add({ path: `c/${name}` }, content)
    const linkTarget = '../'.repeat(60)
    add({ type: 'symlink', path: 'c/link', linkTarget })
    execFileSync('tar', ['xf', '-', '-C', folder], { env, input: Buffer.concat([...parts, tarEnd]) })
    for (const name of names) expect(readFileSync(path.join(folder, 'c', name))).toEqual(content)
    expect(readlinkSync(path.join(folder, 'c/link'))).toBe(linkTarget)
    const { mode, mtimeMs } = statSync(path.join(folder, 'c/plain'))
    expect([mode & 0o777, mtimeMs]).toEqual([0o640, 1_700_000_000_000])
  },
)

it('round-trips sizes that are too large for octal', async () => {
  const size = 12_345_678_901
  const header = encodeTarHeader({ type: 'file', path: 'big', linkTarget: '', mode: 0, size, modified: 0 })
  for await (const item of new TarReader(toChunks(header, 512)).items()) {
    expect(item).toMatchObject({ size })
    break
  }
})
