import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { TarReader } from '../tar/reader.ts'
import { createTarPadding, encodeTarHeader, tarEnd } from '../tar/writer.ts'
import { Extractor } from './extractor.ts'
import { detectFileSystemRules, type FileSystemRules } from './rules.ts'

let folder: string
let destination: string
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'unpack-'))
  destination = path.join(folder, 'in', 'copy')
  mkdirSync(path.join(folder, 'in'))
  writeFileSync(path.join(folder, 'outside'), 'untouched')
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const typeflag = {
  file: '0',
  hardLink: '1',
  symlink: '2',
  charDevice: '3',
  blockDevice: '4',
  folder: '5',
  pipe: '6',
  gnuLongName: 'L',
  gnuSparse: 'S',
  pax: 'x',
}

interface EntrySpec {
  readonly path: string
  /** The tar typeflag. Defaults to a regular file. */
  readonly type?: string
  readonly target?: string
  readonly content?: string | Buffer
  readonly mode?: number
  /** The size to declare in the header. Defaults to the content length. */
  readonly size?: number
  /** Raw extended header to put before the entry. */
  readonly extraHeader?: Buffer
}

/** Encodes an entry without validation, so that it can be malformed. */
function encodeEntry({
  path: name,
  type = typeflag.file,
  target: linkTarget = '',
  content = '',
  size,
  mode = 0o644,
  extraHeader,
}: EntrySpec): Buffer {
  const bytes = typeof content === 'string' ? Buffer.from(content) : content
  const fields = {
    type: 'file',
    path: name,
    linkTarget,
    mode,
    size: size ?? bytes.length,
    modified: 0,
  } as const
  const header = encodeTarHeader(fields)
  const block = header.subarray(header.length - 512)
  // Overwrite the typeflag at offset 156, then recompute the checksum at offsets 148 to 155.
  block.write(type, 156, 'latin1')
  const sum = block.reduce((total, byte, index) => total + (index >= 148 && index < 156 ? 32 : byte), 0)
  block.write(`${sum.toString(8).padStart(6, '0')}\0 `, 148, 'latin1')
  return Buffer.concat([extraHeader ?? Buffer.alloc(0), header, bytes, createTarPadding(bytes.length)])
}

function extendedHeader(type: string, content: Buffer): Buffer {
  return encodeEntry({ path: '././@LongLink', type, content })
}

function paxHeader(key: string, value: string): Buffer {
  const rest = ` ${key}=${value}\n`
  // A PAX record's length includes the digits of the length itself.
  const length = [2, 3, 4]
    .map(digits => rest.length + digits)
    .find((sum, index) => String(sum).length === index + 2)
  return extendedHeader(typeflag.pax, Buffer.from(`${length}${rest}`))
}

const linuxRules: FileSystemRules = { isWindows: false, isCaseInsensitive: false, umask: 0o022 }

/** Extracts an archive whose root folder is `c`. Returns the reason for each skipped path. */
async function extract(
  entries: readonly EntrySpec[],
  rules: FileSystemRules = linuxRules,
  chunkSize = 1000,
): Promise<Map<string, string>> {
  const skipped = new Map<string, string>()
  const extractor = new Extractor({
    destination,
    rootName: 'c',
    rules,
    onBytes: () => undefined,
    onEntry: () => undefined,
    onSkipped: (name, reason) => void skipped.set(name, reason),
  })
  const bytes = Buffer.concat([...entries.map(encodeEntry), tarEnd])
  const source = (async function* () {
    for (let index = 0; index < bytes.length; index += chunkSize)
      yield bytes.subarray(index, index + chunkSize)
  })()
  const reader = new TarReader(source)
  for await (const item of reader.items()) await extractor.add(item)
  await extractor.finish()
  expect(reader.hasEndMarker).toBe(true)
  return skipped
}

const rootEntry: EntrySpec = { path: 'c/', type: typeflag.folder, mode: 0o755 }
const lastEntry: EntrySpec = { path: 'c/last', content: 'valid content' }

/** Each case has a label, the entries, the expected reason and optional file system rules. */
const unsafeCases: readonly [string, readonly EntrySpec[], RegExp, Partial<FileSystemRules>?][] = [
  ['an absolute path', [{ path: '/outside', content: 'x' }], /absolute/],
  ['a path that escapes with ..', [{ path: 'c/../../outside', content: 'x' }], /contains “..”/],
  ['a path with an inner ..', [{ path: 'c/../c/file', content: 'x' }], /contains “..”/],
  ['a path of only ..', [{ path: '..', type: typeflag.folder }], /contains “..”/],
  ['a path outside the requested root', [{ path: 'other', content: 'x' }], /outside the requested path/],
  ['an entry without a name', [{ path: '', content: 'x' }], /no name/],
  ['a zero byte in a PAX name', [{ path: 'c/x', extraHeader: paxHeader('path', 'c/a\0b') }], /null byte/],
  [
    'a PAX name that escapes with ..',
    [{ path: 'c/x', extraHeader: paxHeader('path', '../outside') }],
    /contains “..”/,
  ],
  [
    'an absolute GNU long name',
    [{ path: 'c/x', extraHeader: extendedHeader(typeflag.gnuLongName, Buffer.from('/outside\0')) }],
    /absolute/,
  ],
  [
    'a link to an absolute path',
    [{ path: 'c/link', type: typeflag.symlink, target: '/etc/passwd' }],
    /symlink points outside/,
  ],
  [
    'a symlink that escapes with ..',
    [{ path: 'c/link', type: typeflag.symlink, target: '../outside' }],
    /symlink points outside/,
  ],
  [
    'a nested symlink that escapes with ..',
    [{ path: 'c/a/b/link', type: typeflag.symlink, target: '../../../x' }],
    /symlink points outside/,
  ],
  [
    'a PAX symlink that escapes with ..',
    [{ path: 'c/l', type: typeflag.symlink, extraHeader: paxHeader('linkpath', '../outside') }],
    /symlink points outside/,
  ],
  ['a symlink as the root', [{ path: 'c', type: typeflag.symlink, target: 'x' }], /symlink points outside/],
  [
    'a symlink that escapes through another symlink',
    [
      { path: 'c/dot', type: typeflag.symlink, target: '.' },
      { path: 'c/link', type: typeflag.symlink, target: 'dot/..' },
    ],
    /could point outside/,
  ],
  [
    'a symlink with an empty target',
    [{ path: 'c/link', type: typeflag.symlink, target: '' }],
    /invalid target/,
  ],
  [
    'a file through an earlier link',
    [
      { path: 'c/dir', type: typeflag.symlink, target: '../' },
      { path: 'c/dir/outside', content: 'x' },
    ],
    /through the symlink/,
  ],
  [
    'a file through an internal symlink',
    [
      { path: 'c/dir', type: typeflag.symlink, target: '.' },
      { path: 'c/dir/file', content: 'x' },
    ],
    /through the symlink/,
  ],
  [
    'a folder that replaces a symlink',
    [
      { path: 'c/dir', type: typeflag.symlink, target: '.' },
      { path: 'c/dir', type: typeflag.folder },
    ],
    /twice/,
  ],
  [
    'a symlink that replaces a file',
    [
      { path: 'c/last', content: 'x' },
      { path: 'c/last', type: typeflag.symlink, target: '.' },
    ],
    /twice/,
  ],
  [
    'a hard link that escapes with ..',
    [{ path: 'c/link', type: typeflag.hardLink, target: '../outside' }],
    /hard link points outside/,
  ],
  [
    'a hard link to an absolute path',
    [{ path: 'c/link', type: typeflag.hardLink, target: '/etc/passwd' }],
    /hard link points outside/,
  ],
  [
    'a hard link to a missing file',
    [{ path: 'c/link', type: typeflag.hardLink, target: 'c/missing' }],
    /not copied/,
  ],
  [
    'a hard link through a link',
    [
      { path: 'c/up', type: typeflag.symlink, target: '../' },
      { path: 'c/link', type: typeflag.hardLink, target: 'c/up/outside' },
    ],
    /not copied/,
  ],
  ['a character device', [{ path: 'c/null', type: typeflag.charDevice }], /Devices/],
  ['a block device', [{ path: 'c/sda', type: typeflag.blockDevice }], /Devices/],
  ['a pipe', [{ path: 'c/pipe', type: typeflag.pipe }], /pipe/],
  ['an unknown type', [{ path: 'c/unknown', type: 'Z', content: 'x' }], /special files/],
  [
    'a duplicate file',
    [
      { path: 'c/file', content: '1' },
      { path: 'c/file', content: '2' },
    ],
    /twice/,
  ],
  [
    'a file below a file',
    [
      { path: 'c/file', content: '1' },
      { path: 'c/file/below', content: '2' },
    ],
    /is a file/,
  ],
  [
    'an entry larger than its declared size',
    [{ path: 'c/big', content: 'x'.repeat(3000), size: 10 }],
    /larger than its tar header/,
  ],
  [
    'an entry larger than its PAX size',
    [{ path: 'c/big', content: 'x'.repeat(3000), extraHeader: paxHeader('size', '10') }],
    /larger than its tar header/,
  ],
  ['an invalid size', [{ path: 'c/x', extraHeader: paxHeader('size', '-1') }], /invalid size/],
  [
    'an oversized long name header',
    [{ path: 'c/x', extraHeader: extendedHeader(typeflag.gnuLongName, Buffer.alloc(100_000, 'a')) }],
    /too large \(100000 bytes/,
  ],
  [
    'an oversized PAX header',
    [{ path: 'c/x', extraHeader: extendedHeader(typeflag.pax, Buffer.alloc(2_000_000, 'a')) }],
    /too large \(2000000 bytes/,
  ],
  [
    'a malformed PAX header',
    [{ path: 'c/x', extraHeader: extendedHeader(typeflag.pax, Buffer.from('99 path=c/y')) }],
    /corrupt/,
  ],
  ['a name longer than NAME_MAX', [{ path: `c/${'n'.repeat(300)}`, content: 'x' }], /too long/],
  ['a path longer than PATH_MAX', [{ path: `c/${'n/'.repeat(3000)}x`, content: 'x' }], /too long/],
  [
    'a name with invalid UTF-8',
    [{ path: 'c/x', extraHeader: extendedHeader(typeflag.gnuLongName, Buffer.from('632fff00', 'hex')) }],
    /not valid UTF-8/,
  ],
  ['a GNU sparse file', [{ path: 'c/sparse', type: typeflag.gnuSparse, content: 'x' }], /Sparse/],
  [
    'a PAX sparse file',
    [{ path: 'c/sparse', content: 'x', extraHeader: paxHeader('GNU.sparse.major', '1') }],
    /Sparse/,
  ],
  [
    'two names that differ in case',
    [{ path: 'c/LAST', content: 'x' }],
    /conflicts with/,
    { isCaseInsensitive: true },
  ],
  [
    'a folder that differs in case',
    [{ path: 'c/d/x' }, { path: 'c/D/y' }],
    /conflicts with/,
    { isCaseInsensitive: true },
  ],
  [
    'two names that differ in Unicode normalization',
    [{ path: 'c/e\u0301' }, { path: 'c/\u00e9' }],
    /conflicts with/,
    { isCaseInsensitive: true },
  ],
  ['a reserved Windows name', [{ path: 'c/aux.c', content: 'x' }], /reserved name/, { isWindows: true }],
  ['an NTFS alternate data stream', [{ path: 'c/a:b', content: 'x' }], /characters/, { isWindows: true }],
  [
    'a backslash on Windows',
    [{ path: 'c/..\\..\\outside', content: 'x' }],
    /characters/,
    { isWindows: true },
  ],
  ['a Windows drive letter', [{ path: 'C:/outside', content: 'x' }], /absolute/, { isWindows: true }],
  [
    'a dot at the end on Windows',
    [{ path: 'c/file.', content: 'x' }],
    /ends with a dot/,
    { isWindows: true },
  ],
  [
    'a symlink to a Windows drive',
    [{ path: 'c/link', type: typeflag.symlink, target: 'C:\\x' }],
    /symlink points outside/,
    { isWindows: true },
  ],
]

describe('unsafe entries', () => {
  it.each(unsafeCases)('skips %s and extracts the rest', async (_, entries, reason, rules = {}) => {
    // If the malicious entry uses the same name, the valid one is skipped instead.
    const skipped = await extract([rootEntry, ...entries, lastEntry], { ...linuxRules, ...rules })
    expect([...skipped.values()].join('\n')).toMatch(reason)
    expect(skipped.size).toBeLessThanOrEqual(2)
    expect(readdirSync(folder).sort()).toEqual(['in', 'outside'])
    expect(readdirSync(path.join(folder, 'in'))).toEqual(existsSync(destination) ? ['copy'] : [])
    expect(readFileSync(path.join(folder, 'outside'), 'utf8')).toBe('untouched')
    const hasNameConflict =
      [...skipped.keys()].includes('c/last') || entries.some(({ path: name }) => name === 'c')
    if (!hasNameConflict)
      expect(readFileSync(path.join(destination, 'last'), 'utf8')).toMatch(/^(valid content|x)$/)
    // The oversized entry c/big must not leave a partial file.
    for (const name of skipped.keys())
      if (name.startsWith('c/b')) expect(existsSync(path.join(destination, name.slice(2)))).toBe(false)
  })
})

it.skipIf(process.platform === 'win32')(
  'extracts files, folders and links with their modes, times and content',
  async () => {
    const skipped = await extract(
      [
        { path: 'c/', type: typeflag.folder, mode: 0o7777 },
        { path: 'c/tool', content: '#!', mode: 0o6755 },
        { path: 'c/open', content: 'x', mode: 0o666 },
        { path: 'c/closed/', type: typeflag.folder, mode: 0 },
        { path: 'c/closed/file', content: 'in', mode: 0 },
        { path: 'c/deep/nested/file', content: 'deep' },
        { path: 'c/deep/link', type: typeflag.symlink, target: '../tool' },
        { path: 'c/loop', type: typeflag.symlink, target: 'loop' },
        { path: 'c/hard', type: typeflag.hardLink, target: 'c/tool' },
        { path: 'c/empty' },
      ],
      await detectFileSystemRules(path.join(folder, 'in')),
    )
    expect([...skipped]).toEqual([])
    const mode = (name: string) => (statSync(path.join(destination, name)).mode & 0o7777).toString(8)
    const umask = process.umask()
    expect(mode('tool')).toBe((0o755 & ~umask).toString(8))
    expect(mode('open')).toBe((0o666 & ~umask).toString(8))
    expect([mode(''), mode('closed')]).toEqual([(0o777 & ~umask).toString(8), '700'])
    expect(readFileSync(path.join(destination, 'closed/file'), 'utf8')).toBe('in')
    expect(readFileSync(path.join(destination, 'deep/link'), 'utf8')).toBe('#!')
    expect(readlinkSync(path.join(destination, 'loop'))).toBe('loop')
    expect(statSync(path.join(destination, 'hard')).ino).toBe(statSync(path.join(destination, 'tool')).ino)
    expect(statSync(path.join(destination, 'empty'))).toMatchObject({ size: 0, mtimeMs: 0 })
  },
)

it('throws on a truncated archive and removes the partial file', async () => {
  const extractor = new Extractor({
    destination,
    rootName: '',
    rules: linuxRules,
    onBytes: () => undefined,
    onEntry: () => undefined,
    onSkipped: () => undefined,
  })
  const bytes = encodeEntry({ path: 'file', content: 'x'.repeat(5000) }).subarray(0, 3000)
  const reader = new TarReader(
    (async function* () {
      yield bytes
    })(),
  )
  const result = (async () => {
    for await (const item of reader.items()) await extractor.add(item)
  })()
  await expect(result).rejects.toThrow()
  expect(reader.hasEndMarker).toBe(false)
  expect(readdirSync(destination)).toEqual([])
})

it('writes long runs of zeros as sparse files', async () => {
  const size = 8_000_000
  await extract(
    [rootEntry, { path: 'c/sparse', content: `start${'\0'.repeat(size)}` }],
    linuxRules,
    64 * 1024,
  )
  const stats = statSync(path.join(destination, 'sparse'))
  expect(stats.size).toBe(size + 5)
  // NTFS allocates the zeros, and APFS may.
  if (process.platform === 'linux') expect(stats.blocks * 512).toBeLessThan(1_000_000)
  expect(
    readFileSync(path.join(destination, 'sparse'))
      .subarray(5)
      .every(byte => byte === 0),
  ).toBe(true)
})
