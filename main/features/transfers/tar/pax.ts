/** Parses the records of a PAX header, or returns null if it is malformed. Source: POSIX.1-2017, pax. */
export function readPax(bytes: Buffer): ReadonlyMap<string, Buffer> | null {
  const records = new Map<string, Buffer>()
  for (let offset = 0; offset < bytes.length; ) {
    const space = bytes.indexOf(0x20, offset)
    const digits = bytes.toString('latin1', offset, space < 0 ? offset : space)
    const end = /^\d{1,9}$/.test(digits) ? offset + Number(digits) : 0
    const equals = bytes.indexOf(0x3d, space)
    if (end > bytes.length || equals < 0 || equals >= end || bytes[end - 1] !== 0x0a) return null
    records.set(bytes.toString('latin1', space + 1, equals), bytes.subarray(equals + 1, end - 1))
    offset = end
  }
  return records
}
