/**
 * Reads names and labels from a protobuf PartialObjectMetadataList. Unlike JSON, protobuf lets a reader
 * skip managedFields and annotations, which are most of the bytes, and is cheaper for the API server.
 * Field numbers are from k8s.io/apimachinery: pkg/runtime and pkg/apis/meta/v1, generated.proto.
 */

import type { Buffer } from 'node:buffer'
import { type AppError, appError } from '#shared/errors/index.ts'

export interface ObjectEntry {
  readonly name: string
  readonly namespace: string
  readonly labels: Readonly<Record<string, string>>
}

export interface MetadataPage {
  readonly entries: Iterable<ObjectEntry>
  readonly continue: string // Empty on the last page.
}

const magic = 'k8s\0'
const fieldNumbers = { raw: 2, metadata: 1, items: 2, continue: 3, name: 1, namespace: 3, labels: 11 }

export function isProtobuf(body: Buffer): boolean {
  return body.toString('latin1', 0, magic.length) === magic
}

/** Entries are decoded while they are iterated. @throws AppError for a malformed message */
export function decodeMetadataList(body: Buffer): MetadataPage {
  const openList = (): Message => new Message(body, magic.length, body.length).find(fieldNumbers.raw)
  return {
    entries: decodeEntries(openList()),
    continue: openList().find(fieldNumbers.metadata).find(fieldNumbers.continue).text(),
  }
}

function* decodeEntries(list: Message): Generator<ObjectEntry> {
  // Objects share equal namespaces, label values and label sets, which keeps the index small.
  const strings = new Map<string, string>()
  const labelSets = new Map<string, ObjectEntry['labels']>()
  const intern = (text: string): string => strings.get(text) ?? strings.set(text, text).get(text) ?? text
  for (let item = list.next(); item !== null; item = list.next()) {
    if (item.fieldNumber !== fieldNumbers.items) continue
    const metadata = item.find(fieldNumbers.metadata)
    const labelPairs: Message[] = []
    let name = ''
    let namespace = ''
    for (let part = metadata.next(); part !== null; part = metadata.next()) {
      if (part.fieldNumber === fieldNumbers.name) name = part.text()
      else if (part.fieldNumber === fieldNumbers.namespace) namespace = part.text()
      else if (part.fieldNumber === fieldNumbers.labels) labelPairs.push(part)
    }
    const cacheKey = labelPairs[0]?.rawTextUntil(labelPairs.at(-1)) ?? ''
    const labels =
      labelSets.get(cacheKey) ??
      Object.fromEntries(labelPairs.map(pair => [pair.find(1).text(), intern(pair.find(2).text())]))
    labelSets.set(cacheKey, labels)
    yield { name, namespace: intern(namespace), labels }
  }
}

/** A length-delimited field, with a cursor over the fields inside it. */
class Message {
  readonly fieldNumber: number
  readonly #bytes: Buffer
  readonly #end: number
  #position: number

  constructor(bytes: Buffer, start: number, end: number, fieldNumber = 0) {
    this.fieldNumber = fieldNumber
    this.#bytes = bytes
    this.#position = start
    this.#end = end
  }

  /** Returns the next length-delimited field (wire type 2). Skips integer fields (wire type 0). */
  next(): Message | null {
    while (this.#position < this.#end) {
      const tag = this.#readVarint()
      const value = this.#readVarint()
      if (tag % 8 === 0) continue
      const start = this.#position
      this.#position += value
      if (tag % 8 !== 2 || this.#position > this.#end) throw malformedError()
      return new Message(this.#bytes, start, this.#position, tag >>> 3)
    }
    return null
  }

  /** Advances to a field. Returns an empty message if the field is absent. */
  find(fieldNumber: number): Message {
    for (let part = this.next(); part !== null; part = this.next())
      if (part.fieldNumber === fieldNumber) return part
    return new Message(this.#bytes, 0, 0)
  }

  text(): string {
    return this.#bytes.toString('utf8', this.#position, this.#end)
  }

  /** The raw bytes from here to the end of a later field, for comparison. */
  rawTextUntil(last: Message = this): string {
    return this.#bytes.toString('latin1', this.#position, last.#end)
  }

  #readVarint(): number {
    let value = 0
    for (let factor = 1; this.#position < this.#end && factor < 2 ** 70; factor *= 128) {
      const byte = this.#bytes[this.#position++] ?? 0
      value += (byte & 127) * factor
      if (byte < 128) return value
    }
    throw malformedError()
  }
}

function malformedError(): AppError {
  return appError('serverFault', 'The API server response is not valid protobuf.')
}
