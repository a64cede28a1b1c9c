import type { ContainerFile } from '#shared/ipc/index.ts'

/** Longer listings are truncated. */
export const maxListedFiles = 2000

type FileType = ContainerFile['type']

interface Listing {
  readonly files: readonly ContainerFile[]
  /** False if the output ended in the middle of an entry. */
  readonly isComplete: boolean
}

/** Parses the output of `listingScript`. Names can contain any character except a slash or NUL. */
export function parseListing(output: Buffer): Listing {
  // Decode as Latin-1 first, so that invalid UTF-8 in a name cannot corrupt other fields.
  const [format, ...fields] = output.toString('latin1').split('\0')
  if (format === 'find') return parseFindOutput(fields)
  const [entries = '', ...links] = fields
  const linkTargets = new Map(links.map(parseLink))
  const files = entries
    .split('/\n')
    .flatMap(entry => (format === 'stat' ? parseStatEntry(entry) : parseFallbackEntry(entry)))
    .map(file => ({ ...file, ...linkTargets.get(file.name) }))
  return { files, isComplete: fields.length > 1 }
}

/** Fields come in pairs: `%y%Y %s %T@ %M %f` and the link target. The last field is empty. */
function parseFindOutput(fields: readonly string[]): Listing {
  const files: ContainerFile[] = []
  for (let index = 0; index + 1 < fields.length && files.length <= maxListedFiles; index += 2) {
    const match = /^(.)(.) (\d+) (-?[\d.]+) (\S+) (.+)$/s.exec(fields[index] ?? '')
    if (match === null) continue
    const [, type = '', targetType, size, seconds, mode = '', name = ''] = match
    files.push({
      name: decodeUtf8(name),
      type: typesByLetter[type] ?? 'other',
      size: Number(size),
      mode,
      modifiedAt: Math.round(Number(seconds) * 1000),
      target: decodeUtf8(fields[index + 1] ?? ''),
      ...(type === 'l' && targetType === 'd' ? { isFolderLink: true } : {}),
    })
  }
  return { files, isComplete: fields.at(-1) === '' }
}
const typesByLetter: Readonly<Record<string, FileType>> = { f: 'file', d: 'folder', l: 'link' }

/** Parses the `stat` format `%f %s %Y %n`: hexadecimal mode, size, mtime and name. */
function parseStatEntry(entry: string): readonly ContainerFile[] {
  const match = /^([0-9a-f]+) (\d+) (-?\d+) (.+)$/s.exec(entry)
  if (match === null) return []
  const [, hex = '', size, seconds, name = ''] = match
  const mode = Number.parseInt(hex, 16)
  const [typeLetter, type] = typesByMode[mode >> 12] ?? (['?', 'other'] as const)
  return [
    {
      name: decodeUtf8(name),
      type,
      size: Number(size),
      mode: typeLetter + formatPermissions(mode),
      modifiedAt: Number(seconds) * 1000,
      target: '',
    },
  ]
}

/** Keyed by the S_IFMT bits of a mode. Source: inode(7). */
const typesByMode: Readonly<Record<number, readonly [string, FileType]>> = {
  1: ['p', 'other'],
  2: ['c', 'other'],
  4: ['d', 'folder'],
  6: ['b', 'other'],
  8: ['-', 'file'],
  10: ['l', 'link'],
  12: ['s', 'other'],
}

/** Formats permissions like `ls -l`. */
function formatPermissions(mode: number): string {
  return [6, 3, 0]
    .map((shift, index) => {
      const bits = (mode >> shift) & 7
      // The setuid, setgid and sticky bits change the letter for execute.
      const letters = mode & (0o4000 >> index) ? (index === 2 ? 'Tt' : 'Ss') : '-x'
      return (bits & 4 ? 'r' : '-') + (bits & 2 ? 'w' : '-') + letters[bits & 1]
    })
    .join('')
}

/** The fallback format has only the type and the name. */
function parseFallbackEntry(entry: string): readonly ContainerFile[] {
  const match = /^(.) (.+)$/s.exec(entry)
  if (match === null) return []
  const [, type = '', name = ''] = match
  const defaults = { size: 0, mode: '', modifiedAt: null, target: '' }
  return [{ name: decodeUtf8(name), type: typesByLetter[type] ?? 'other', ...defaults }]
}

/** Format: `d` or `-`, the name, a slash and the target. */
function parseLink(record: string): readonly [string, Partial<ContainerFile>] {
  const slash = record.indexOf('/')
  const name = decodeUtf8(record.slice(1, slash))
  const target = decodeUtf8(record.slice(slash + 1))
  return [name, { target, ...(record.startsWith('d') ? { isFolderLink: true } : {}) }]
}

function decodeUtf8(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString('utf8')
}
