import { detectFileEncoding, type FileEncoding } from '#shared/manifest/encoding.ts'

export interface PeekResult {
  /** The first bytes. Shorter than requested if the source ends early. */
  readonly head: Buffer
  /** True if the source ended before the requested length, so `head` is all of it. */
  readonly isComplete: boolean
  /** All bytes, including the head. Can be iterated only once. */
  readonly bytes: AsyncGenerator<Buffer>
}

export async function peek(source: AsyncIterable<Uint8Array>, length: number): Promise<PeekResult> {
  const iterator = source[Symbol.asyncIterator]()
  const chunks: Buffer[] = []
  let size = 0
  let isDone = false
  let failure: { readonly error: unknown } | undefined
  while (size < length) {
    // Defer the error so that the bytes before a truncation are still delivered.
    const next = await iterator.next().catch((error: unknown) => {
      if (size === 0) throw error
      failure = { error }
      return { done: true } as const
    })
    if (next.done === true) {
      isDone = true
      break
    }
    const chunk = asBuffer(next.value)
    chunks.push(chunk)
    size += chunk.length
  }
  async function* bytes(): AsyncGenerator<Buffer> {
    try {
      // Empty `chunks` to free them, because zlib keeps this closure alive until a full GC.
      yield* chunks.splice(0)
      if (failure !== undefined) throw failure.error
      if (isDone) return
      for (let next = await iterator.next(); next.done !== true; next = await iterator.next())
        yield asBuffer(next.value)
    } finally {
      await iterator.return?.()
    }
  }
  return {
    head: Buffer.concat(chunks, Math.min(size, length)),
    isComplete: isDone && failure === undefined,
    bytes: bytes(),
  }
}

export function asBuffer(chunk: Uint8Array): Buffer {
  return Buffer.isBuffer(chunk) ? chunk : Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length)
}

type Encoding = FileEncoding['charset']

export function detectEncoding(head: Buffer): { readonly encoding: Encoding; readonly bomLength: number } {
  const { charset, hasBom } = detectFileEncoding(head)
  const bomLength = charset === 'utf-8' ? 3 : 2
  return { encoding: charset, bomLength: hasBom ? bomLength : 0 }
}

/** Transcodes to UTF-8 and strips the BOM. */
export async function* toUtf8(
  source: AsyncIterable<Buffer>,
  encoding: Encoding,
  bomLength: number,
): AsyncGenerator<Buffer> {
  let bytesToSkip = bomLength
  const decoder = encoding === 'utf-8' ? null : new TextDecoder('utf-16le')
  let leftover: Buffer = Buffer.alloc(0)
  for await (const chunk of source) {
    const bytes = chunk.subarray(Math.min(bytesToSkip, chunk.length))
    bytesToSkip -= chunk.length - bytes.length
    if (decoder === null) {
      yield bytes
      continue
    }
    const combined = leftover.length === 0 ? bytes : Buffer.concat([leftover, bytes])
    const aligned = combined.subarray(0, combined.length - (combined.length % 2))
    leftover = Buffer.from(combined.subarray(aligned.length))
    const littleEndian = encoding === 'utf-16be' ? Buffer.from(aligned).swap16() : aligned
    yield Buffer.from(decoder.decode(littleEndian, { stream: true }))
  }
  if (decoder !== null) yield Buffer.from(decoder.decode())
}

/** Null bytes indicate a binary file, except in UTF-16. */
export function isBinary(head: Buffer, encoding: Encoding): boolean {
  return encoding === 'utf-8' && head.includes(0)
}
