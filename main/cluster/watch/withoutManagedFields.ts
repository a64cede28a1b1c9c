import { Buffer } from 'node:buffer'
import { at, listAt, tryParseJson } from '#shared/kube/index.ts'

const managedFieldsKey = Buffer.from(',"managedFields":[')
/** The brackets that close a Table watch event whose last field is managedFields. */
const eventSuffix = Buffer.from(']}}}]}}')

/** The end of an array with another field after it. Within managedFields there are no arrays. */
const arrayEndBeforeField = Buffer.from('],"')

/**
 * Parses a watch line, skipping managedFields, which make up most of its bytes. The fast path requires the
 * API server's usual field order: metadata last, and managedFields last within it.
 * This is safe because quotes inside JSON strings are escaped, so the search only matches a real key. If
 * other fields follow the array (`],"`), or the remainder does not parse or has no name, the full line is
 * parsed instead.
 * @throws SyntaxError if the line is not valid JSON
 */
export function parseWithoutManagedFields(line: Buffer): unknown {
  const keyIndex = line.indexOf(managedFieldsKey)
  if (keyIndex >= 0 && endsWith(line, eventSuffix) && line.indexOf(arrayEndBeforeField, keyIndex) < 0) {
    const parsed = tryParseJson(
      line.toString('utf8', 0, keyIndex) + line.toString('utf8', line.length - eventSuffix.length + 1),
    )
    if (hasName(parsed)) return parsed
  }
  return JSON.parse(line.toString('utf8'))
}

function endsWith(line: Buffer, suffix: Buffer): boolean {
  return (
    line.length >= suffix.length && line.compare(suffix, 0, suffix.length, line.length - suffix.length) === 0
  )
}

function hasName(event: unknown): boolean {
  const [row] = listAt(event, 'object', 'rows')
  return typeof at(row, 'object', 'metadata', 'name') === 'string'
}
