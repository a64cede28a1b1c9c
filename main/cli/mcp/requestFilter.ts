import { at, tryParseJson } from '#shared/kube/index.ts'

/** The SDK closes the connection when a message exceeds this size. */
const maxRequestBytes = 10 * 1024 * 1024
const maxEnvelopeLength = 10_000

/** Yields each line of the input. An oversized line is discarded as it arrives, and its request ID is reported. */
export async function* dropOversizedRequests(
  input: AsyncIterable<Buffer>,
  onOversized: (id: string | number) => void,
): AsyncGenerator<Buffer> {
  const parts: Buffer[] = []
  let size = 0
  let envelope = new EnvelopeReader()
  for await (const chunk of input)
    for (const part of splitAfterNewlines(chunk)) {
      parts.push(part)
      size += part.length
      if (size > maxRequestBytes) envelope.read(Buffer.concat(parts.splice(0)))
      if (!part.includes('\n')) continue
      const { id } = envelope
      if (size <= maxRequestBytes) yield Buffer.concat(parts.splice(0))
      else if (id !== undefined) onOversized(id)
      size = 0
      envelope = new EnvelopeReader()
    }
}

function* splitAfterNewlines(chunk: Buffer): Generator<Buffer> {
  for (let start = 0; start < chunk.length; ) {
    const end = chunk.indexOf('\n', start) + 1 || chunk.length
    yield chunk.subarray(start, end)
    start = end
  }
}

/** Keeps only the top level of a JSON message, whose `id` can come before or after its parameters. */
class EnvelopeReader {
  #text = ''
  #depth = 0
  #isInString = false
  #isEscaped = false

  get id(): string | number | undefined {
    const id = at(tryParseJson(Buffer.from(this.#text, 'latin1').toString()), 'id')
    return typeof id === 'string' || typeof id === 'number' ? id : undefined
  }

  read(bytes: Buffer): void {
    for (const character of bytes.toString('latin1')) {
      const previousDepth = this.#depth
      this.#advance(character)
      if (Math.min(previousDepth, this.#depth) <= 1 && this.#text.length < maxEnvelopeLength)
        this.#text += character
    }
  }

  #advance(character: string): void {
    if (this.#isEscaped) this.#isEscaped = false
    else if (character === '"') this.#isInString = !this.#isInString
    else if (this.#isInString) this.#isEscaped = character === '\\'
    else if ('{['.includes(character)) this.#depth++
    else if ('}]'.includes(character)) this.#depth--
  }
}
