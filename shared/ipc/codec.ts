import type { Reply, Request } from './message.ts'

/** In UTF-16 code units. Longer messages are split so that they do not block the channel. */
export const maxFrameLength = 60_000

interface MessagePart {
  readonly part: number
  readonly total: number
  readonly messageId: number
  readonly text: string
}

let nextMessageId = 1

/** Encodes a message as text frames. Bigints and byte arrays become tagged values. */
export function encode(message: Request | Reply): readonly string[] {
  return [...encodeFrames(message)]
}

/** Lazy version of `encode`. Large strings are serialized in chunks so the sender can yield. */
export function* encodeFrames(message: Request | Reply): Generator<string, void> {
  if (
    message.type === 'result' &&
    typeof message.value === 'string' &&
    message.value.length > stringChunkLength
  ) {
    yield* encodeStringResult(message.id, message.value)
    return
  }
  const text = isJsonSafe(message) ? JSON.stringify(message) : JSON.stringify(message, replacer)
  if (text.length <= maxFrameLength) {
    yield text
    return
  }
  const messageId = nextMessageId++
  const total = Math.ceil(text.length / maxFrameLength)
  for (let part = 0; part < total; part++)
    yield encodePart(part, total, messageId, text.slice(part * maxFrameLength, (part + 1) * maxFrameLength))
}

/** UTF-16 code units per frame of a large string, before it is JSON-escaped twice. */
const stringChunkLength = 20_000

// Splitting a surrogate pair is safe: the halves are escaped separately and rejoin on decoding.
function* encodeStringResult(id: number, text: string): Generator<string, void> {
  const messageId = nextMessageId++
  const total = Math.ceil(text.length / stringChunkLength)
  for (let part = 0; part < total; part++) {
    const escaped = JSON.stringify(
      text.slice(part * stringChunkLength, (part + 1) * stringChunkLength),
    ).slice(1, -1)
    const prefix = part === 0 ? `{"type":"result","id":${id},"value":"` : ''
    yield encodePart(part, total, messageId, `${prefix}${escaped}${part === total - 1 ? '"}' : ''}`)
  }
}

function encodePart(part: number, total: number, messageId: number, text: string): string {
  return JSON.stringify({ part, total, messageId, text } satisfies MessagePart)
}

/** Reassembles a connection's frames into messages. Throws on an invalid frame. */
export class FrameDecoder {
  readonly #parts = new Map<number, string[]>()
  readonly #maxLength: number

  /** @param maxLength the maximum message length in UTF-16 code units */
  constructor(maxLength = 512 * 1024 * 1024) {
    this.#maxLength = maxLength
  }

  /** The message that `frame` completes, or null while parts are missing. */
  push(frame: string): Request | Reply | null {
    const value = parse(frame)
    if (typeof value !== 'object' || value === null) throw new Error('a frame must be an object')
    if (!('part' in value)) return value as Request | Reply
    return this.#addPart(value as MessagePart)
  }

  #addPart({ part, total, messageId, text }: MessagePart): Request | Reply | null {
    const parts = this.#parts.get(messageId) ?? []
    if (parts.length !== part || typeof text !== 'string' || part >= total)
      throw new Error('parts of a message out of order')
    if ((part + 1) * maxFrameLength > this.#maxLength + maxFrameLength)
      throw new Error('message over the limit')
    parts.push(text)
    if (parts.length < total) {
      this.#parts.set(messageId, parts)
      return null
    }
    this.#parts.delete(messageId)
    return parse(parts.join('')) as Request | Reply
  }
}

/** Whether the value needs no tagging. This is nearly always true, and far cheaper than a replacer. */
function isJsonSafe(value: unknown): boolean {
  return typeof value === 'object' && value !== null ? isJsonSafeObject(value) : typeof value !== 'bigint'
}

function isJsonSafeObject(value: object): boolean {
  if (Array.isArray(value)) {
    // Uses an index loop and an inline string check, which are faster before the JIT warms up.
    for (let index = 0; index < value.length; index++)
      if (typeof value[index] !== 'string' && !isJsonSafe(value[index])) return false
    return true
  }
  if (value instanceof Uint8Array) return false
  const members = value as Readonly<Record<string, unknown>>
  for (const key in members) {
    if (key.charCodeAt(0) === dollarCharCode && tagPattern.test(key)) return false
    if (typeof members[key] !== 'string' && !isJsonSafe(members[key])) return false
  }
  return true
}

const dollarCharCode = 36

/** A reviver runs for every value, so use one only if the text might contain a tag. */
function parse(text: string): unknown {
  return tagPattern.test(text) ? JSON.parse(text, reviver) : JSON.parse(text)
}

const tagPattern = /\$(?:int64|bytes|literal)/

// Encodes bigints as `{ $int64 }` and byte arrays as `{ $bytes }`. Data that already has such a shape is
// wrapped in `$literal`, so it cannot be mistaken for a tag.
function replacer(this: Readonly<Record<string, unknown>>, key: string, value: unknown): unknown {
  // Use `this[key]` because `value` has already been through `toJSON`.
  if (typeof this[key] === 'bigint') return { $int64: String(this[key]) }
  if (value instanceof Uint8Array) return { $bytes: toBase64(value) }
  if (isTagged(value)) return { $literal: Object.entries(value) }
  return value
}

function reviver(_key: string, value: unknown): unknown {
  if (!isTagged(value)) return value
  if ('$int64' in value) return BigInt(String(value.$int64))
  if ('$bytes' in value) return fromBase64(String(value.$bytes))
  return Object.fromEntries(value.$literal as [string, unknown][])
}

function isTagged(value: unknown): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false
  const keys = Object.keys(value)
  return keys.length === 1 && (keys[0] === '$int64' || keys[0] === '$bytes' || keys[0] === '$literal')
}

function toBase64(bytes: Uint8Array): string {
  let text = ''
  for (const byte of bytes) text += String.fromCharCode(byte)
  return btoa(text)
}

function fromBase64(text: string): Uint8Array {
  return Uint8Array.from(atob(text), character => character.charCodeAt(0))
}
