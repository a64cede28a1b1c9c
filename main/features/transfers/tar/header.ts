import { blockBytes, computeChecksum, gnuMagic, type HeaderField, headerFields } from './blocks.ts'

export interface TarHeader {
  /** The typeflag. A legacy NUL becomes `0` (file), or `5` (folder) if the name ends with a slash. */
  readonly type: string
  /** Raw bytes, which may not be valid UTF-8. */
  readonly name: Buffer
  readonly linkTarget: Buffer
  readonly mode: number
  readonly size: number
  /** Milliseconds since the epoch. */
  readonly modifiedAt: number
}

/** Returns null if the block is not a valid header. */
export function readHeader(block: Buffer): TarHeader | null {
  const size = readNumber(block, 'size')
  const hasValidChecksum = readNumber(block, 'checksum') === computeChecksum(block)
  if (!hasValidChecksum || size === null) return null
  const [typeOffset] = headerFields.type
  const type = String.fromCharCode(block[typeOffset] || 0x30)
  const name = readCString(block, 'name')
  return {
    type: type === '0' && name.at(-1) === slash ? '5' : type,
    name: withPrefix(block, name),
    linkTarget: readCString(block, 'target'),
    mode: readNumber(block, 'mode') ?? 0,
    size,
    modifiedAt: (readNumber(block, 'modified') ?? 0) * 1000,
  }
}

const slash = 0x2f

export function isEmptyBlock(block: Buffer): boolean {
  return block.equals(emptyBlock)
}
const emptyBlock = Buffer.alloc(blockBytes)

function readField(block: Buffer, field: HeaderField): Buffer {
  const [offset, length] = headerFields[field]
  return block.subarray(offset, offset + length)
}

function readCString(block: Buffer, field: HeaderField): Buffer {
  return Buffer.from(trimAtNul(readField(block, field)))
}

export function trimAtNul(bytes: Buffer): Buffer {
  const end = bytes.indexOf(0)
  return end < 0 ? bytes : bytes.subarray(0, end)
}

/** GNU stores timestamps where POSIX stores the name prefix. */
function withPrefix(block: Buffer, name: Buffer): Buffer {
  const magic = readField(block, 'magic')
  const isPosix = magic.subarray(0, 5).equals(gnuMagic.subarray(0, 5)) && !magic.equals(gnuMagic)
  const prefix = isPosix ? readCString(block, 'prefix') : Buffer.alloc(0)
  return prefix.length === 0 ? name : Buffer.concat([prefix, Buffer.from('/'), name])
}

/** Parses an octal or GNU base-256 field. Returns null if it is invalid or not a safe integer. */
function readNumber(block: Buffer, field: HeaderField): number | null {
  const bytes = readField(block, field)
  if (bytes[0] === 0x80) return parseBase256(bytes.subarray(1))
  const digits = bytes
    .toString('latin1')
    .replace(/[\0 ]+$/, '')
    .trimStart()
  if (digits === '') return 0
  return /^[0-7]+$/.test(digits) ? Number.parseInt(digits, 8) : null
}

function parseBase256(bytes: Buffer): number | null {
  const value = bytes.reduce((sum, byte) => sum * 256 + byte, 0)
  return Number.isSafeInteger(value) ? value : null
}
