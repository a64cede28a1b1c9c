import {
  blockBytes,
  computeChecksum,
  gnuMagic,
  type HeaderField,
  headerFields,
  paddingAfter,
} from './blocks.ts'

export interface TarHeader {
  readonly type: 'file' | 'folder' | 'symlink'
  readonly path: string
  readonly linkTarget: string
  readonly mode: number
  /** Content length in bytes. */
  readonly size: number
  /** Milliseconds since the epoch. */
  readonly modified: number
}

const typeFlags = { file: '0', symlink: '2', folder: '5' } as const
/** The name of GNU tar's long name entries. */
const longLink = '././@LongLink'
const octalLimit = 8 ** 11

/** Encodes an entry's headers, without an owner. The caller appends the content and padding. */
export function encodeTarHeader(entry: TarHeader): Buffer {
  const path = Buffer.from(entry.type === 'folder' ? `${entry.path}/` : entry.path)
  const target = Buffer.from(entry.linkTarget)
  const block = Buffer.alloc(blockBytes)
  putBytes(block, 'name', path)
  putBytes(block, 'target', target)
  putNumbers(block, entry)
  return Buffer.concat([
    ...encodeLongName('L', path),
    ...encodeLongName('K', target),
    finalizeHeader(block, typeFlags[entry.type]),
  ])
}

export function createTarPadding(size: number): Buffer {
  return Buffer.alloc(paddingAfter(size))
}

/** The end-of-archive marker. */
export const tarEnd: Uint8Array = Buffer.alloc(2 * blockBytes)

function encodeLongName(type: string, text: Buffer): readonly Buffer[] {
  if (text.length <= headerFields.name[1]) return []
  const block = Buffer.alloc(blockBytes)
  const size = text.length + 1
  putBytes(block, 'name', Buffer.from(longLink))
  putNumbers(block, { mode: 0o644, size, modified: 0 })
  return [finalizeHeader(block, type), text, Buffer.alloc(1 + paddingAfter(size))]
}

function putBytes(block: Buffer, field: HeaderField, bytes: Buffer): void {
  const [offset, length] = headerFields[field]
  bytes.copy(block, offset, 0, length)
}

function putNumbers(
  block: Buffer,
  { mode, size, modified }: Pick<TarHeader, 'mode' | 'size' | 'modified'>,
): void {
  putOctal(block, 'mode', mode & 0o777)
  putOctal(block, 'uid', 0)
  putOctal(block, 'gid', 0)
  putOctal(block, 'modified', Math.min(Math.max(Math.floor(modified / 1000), 0), octalLimit - 1))
  if (size < octalLimit) putOctal(block, 'size', size)
  else {
    const [offset, length] = headerFields.size
    block[offset] = 0x80 // Marks a GNU base-256 number.
    block.writeBigUInt64BE(BigInt(size), offset + length - 8)
  }
}

function putOctal(block: Buffer, field: HeaderField, value: number): void {
  const [offset, length] = headerFields[field]
  block.write(value.toString(8).padStart(length - 1, '0'), offset, 'latin1')
}

function finalizeHeader(block: Buffer, type: string): Buffer {
  block.write(type, headerFields.type[0], 'latin1')
  gnuMagic.copy(block, headerFields.magic[0])
  const [offset] = headerFields.checksum
  block.write(`${computeChecksum(block).toString(8).padStart(6, '0')}\0 `, offset, 'latin1')
  return block
}
