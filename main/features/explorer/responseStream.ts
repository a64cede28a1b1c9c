import type { ClusterSession } from '#main/cluster/session/index.ts'
import { LineSplitter } from '#main/cluster/watch/index.ts'
import { maskSecrets } from '#main/platform/secrets/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ApiStreamEntry, ApiStreamFrame } from '#shared/ipc/index.ts'
import { type Fields, fieldsOf, stringOf, tryParseJsonExact } from '#shared/kube/index.ts'
import { isSecretResource } from '#shared/secrets/index.ts'
import type { ChannelOptions } from './channel.ts'
import type { BuiltRequest } from './request.ts'
import { getResponseHead, type ResponseHead, toApiRequest } from './sendRequest.ts'

/** Buffer limits. The oldest entries are dropped if the renderer falls behind. */
const maxBufferedEntries = 1000
const maxBufferedChars = 4_000_000
const maxEntryLength = 400_000

export interface ResponseStreamOptions extends ChannelOptions {
  readonly reveal: boolean
}

/** Streams a watch or a followed log. Each frame contains the entries received since the previous one. */
export class ResponseStream {
  readonly #request: BuiltRequest
  readonly #options: ResponseStreamOptions
  readonly #abortController = new AbortController()
  readonly #isMasked: boolean
  #head: ResponseHead = { status: 0, headers: [], warnings: [], auditId: '' }
  #phase: ApiStreamFrame['phase'] = 'connecting'
  #error: ApiStreamFrame['error']
  #buffer: ApiStreamEntry[] = []
  #bufferedChars = 0
  #total = 0
  #droppedCount = 0
  #bytes = 0

  constructor(session: ClusterSession, request: BuiltRequest, options: ResponseStreamOptions) {
    this.#request = request
    this.#options = options
    this.#isMasked = isSecretResource(request.operation) && !options.reveal
    this.#run(session).catch(options.onInternalError)
  }

  nextValue(): ApiStreamFrame {
    const entries = this.#buffer
    this.#buffer = []
    this.#bufferedChars = 0
    return {
      ...this.#head,
      phase: this.#phase,
      entries,
      total: this.#total,
      droppedCount: this.#droppedCount,
      bytes: this.#bytes,
      isMasked: this.#isMasked,
      ...(this.#error === undefined ? {} : { error: this.#error }),
    }
  }

  close(): void {
    this.#abortController.abort()
  }

  async #run(session: ClusterSession): Promise<void> {
    try {
      const response = await session.request({
        ...toApiRequest(this.#request, this.#abortController.signal),
        idleTimeoutMs: null,
      })
      this.#head = getResponseHead(response)
      this.#setPhase('open')
      const isJson = /json/.test(response.headers['content-type'] ?? '')
      const lines = new LineSplitter()
      for await (const chunk of response.body) {
        this.#bytes += chunk.byteLength
        for (const line of lines.push(chunk)) this.#add(line.toString('utf8'), isJson)
      }
      const rest = lines.flush().toString('utf8')
      if (rest !== '') this.#add(rest, isJson)
      this.#setPhase('ended')
    } catch (error) {
      if (this.#abortController.signal.aborted) return
      if (!isAppError(error)) throw error
      const { status = 0, warnings = [], auditId = '' } = error.body
      if (this.#phase === 'connecting') this.#head = { status, headers: [], warnings, auditId }
      this.#error = error.body
      this.#setPhase('failed')
    }
  }

  #setPhase(phase: ApiStreamFrame['phase']): void {
    this.#phase = phase
    this.#options.notify()
  }

  #add(line: string, isJson: boolean): void {
    const entry = {
      ...this.#toEntry(line, isJson),
      seq: this.#total++,
      receivedAt: this.#options.clock.now(),
    }
    this.#buffer.push(entry)
    this.#bufferedChars += entry.text.length
    while (this.#buffer.length > maxBufferedEntries || this.#bufferedChars > maxBufferedChars) {
      const dropped = this.#buffer.shift()
      if (dropped === undefined) break
      this.#bufferedChars -= dropped.text.length
      this.#droppedCount++
    }
    this.#options.notify()
  }

  #toEntry(line: string, isJson: boolean): Omit<ApiStreamEntry, 'seq' | 'receivedAt'> {
    const event = isJson ? parseEvent(line) : null
    // A truncated or non-JSON event cannot be masked, so hide it.
    if (event === null) return textEntry(this.#isMasked ? '(hidden)' : line)
    const { reveal } = this.#options
    const object = reveal ? event.object : maskSecrets(event.object, this.#isMasked)
    return {
      type: stringOf(event.type) || 'LINE',
      title: formatTitle(fieldsOf(object)),
      resourceVersion: stringOf(fieldsOf(fieldsOf(object).metadata).resourceVersion),
      text: JSON.stringify(object ?? null).slice(0, maxEntryLength),
    }
  }
}

function parseEvent(line: string): Fields | null {
  const value = fieldsOf(tryParseJsonExact(line))
  return typeof value.type === 'string' ? value : null
}

function textEntry(line: string): Omit<ApiStreamEntry, 'seq' | 'receivedAt'> {
  return { type: 'LINE', title: '', resourceVersion: '', text: line.slice(0, maxEntryLength) }
}

/** In Table format, an event has a single row that contains the object's metadata. */
function formatTitle(object: Fields): string {
  const [row] = Array.isArray(object.rows) ? object.rows : []
  const item = row === undefined ? object : fieldsOf(fieldsOf(row).object)
  const { name, namespace } = fieldsOf(item.metadata)
  const kind = row === undefined ? stringOf(object.kind) : 'Row'
  if (stringOf(name) === '') return kind
  return `${kind} ${stringOf(namespace) === '' ? '' : `${stringOf(namespace)}/`}${stringOf(name)}`.trim()
}
