export const blockBytes = 512

/** Returns the padding needed to reach the next block boundary. */
export function paddingAfter(size: number): number {
  return (blockBytes - (size % blockBytes)) % blockBytes
}

/** Offset and length of the fields of a header. Source: POSIX.1-2017, pax, “ustar Interchange Format”. */
export const headerFields = {
  name: [0, 100],
  mode: [100, 8],
  uid: [108, 8],
  gid: [116, 8],
  size: [124, 12],
  modified: [136, 12],
  checksum: [148, 8],
  type: [156, 1],
  target: [157, 100],
  magic: [257, 8],
  prefix: [345, 155],
} as const
export type HeaderField = keyof typeof headerFields

/** The GNU format allows arbitrary bytes in names and base-256 numbers. */
export const gnuMagic = Buffer.from('ustar  \0', 'latin1')

/** Sums the header's bytes, treating the checksum field as spaces. */
export function computeChecksum(block: Buffer): number {
  const [offset, length] = headerFields.checksum
  let sum = 0x20 * length
  for (let index = 0; index < blockBytes; index++) {
    if (index < offset || index >= offset + length) sum += block[index] as number
  }
  return sum
}
