import type { ChannelSocket, ClusterSession } from '#main/cluster/session/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ChannelFrame } from '#shared/ipc/index.ts'
import { formatHex } from '#shared/text/index.ts'
import type { BuiltRequest } from './request.ts'

type Message = ChannelFrame['messages'][number]

const maxBufferedMessages = 1000
/** Longer messages are truncated for display. */
const maxMessageBytes = 64_000

/** Source: kubernetes, k8s.io/apimachinery/pkg/util/remotecommand/constants.go. */
const remoteProtocols = ['v5.channel.k8s.io', 'v4.channel.k8s.io']
const remoteChannels = ['stdin', 'stdout', 'stderr', 'status', 'resize']

export interface ChannelOptions {
  readonly clock: Clock
  readonly notify: () => void
  readonly onInternalError: (error: unknown) => void
}

/** Streams the messages of a WebSocket connection to a Pod, labeled by channel. */
export class ChannelStream {
  readonly #request: BuiltRequest
  readonly #options: ChannelOptions
  readonly #abortController = new AbortController()
  readonly #isPortForward: boolean
  #socket: ChannelSocket | null = null
  #phase: ChannelFrame['phase'] = 'connecting'
  #buffer: Message[] = []
  #totalCount = 0
  #skippedCount = 0
  #closeCode: number | undefined
  #error: ChannelFrame['error']

  constructor(session: ClusterSession, request: BuiltRequest, options: ChannelOptions) {
    this.#request = request
    this.#options = options
    this.#isPortForward = request.operation.subresource === 'portforward'
    this.#run(session).catch(options.onInternalError)
  }

  nextValue(): ChannelFrame {
    const messages = this.#buffer
    this.#buffer = []
    return {
      phase: this.#phase,
      protocol: this.#socket?.protocol ?? '',
      messages,
      total: this.#totalCount,
      droppedCount: this.#skippedCount,
      ...(this.#closeCode === undefined ? {} : { code: this.#closeCode }),
      ...(this.#error === undefined ? {} : { error: this.#error }),
    }
  }

  /** Sends a line to standard input, or to the first port. */
  update({ input }: { readonly input: string }): void {
    if (input === '' || this.#socket === null) return
    const bytes = Buffer.concat([Buffer.of(0), Buffer.from(input)])
    // Send errors are reported when the socket closes.
    this.#socket.send(bytes).catch(() => undefined)
  }

  close(): void {
    this.#abortController.abort()
    this.#socket?.close()
  }

  async #run(session: ClusterSession): Promise<void> {
    try {
      const { path, query, operation } = this.#request
      const socket = await session.connect({
        path,
        query,
        protocols: this.#isPortForward ? ['v4.channel.k8s.io'] : remoteProtocols,
        purpose: operation.documentation === '' ? `connect to ${path}` : operation.documentation,
        signal: this.#abortController.signal,
      })
      this.#socket = socket
      this.#setPhase('open')
      for await (const message of socket.messages) this.#addMessage(Buffer.from(message))
      const closeResult = await socket.closed
      this.#closeCode = closeResult.code
      this.#error = closeResult.error
      this.#setPhase(closeResult.error === undefined ? 'ended' : 'failed')
    } catch (error) {
      if (this.#abortController.signal.aborted) return
      if (!isAppError(error)) throw error
      this.#error = error.body
      this.#setPhase('failed')
    }
  }

  #setPhase(phase: ChannelFrame['phase']): void {
    this.#phase = phase
    this.#options.notify()
  }

  #addMessage(message: Buffer): void {
    if (message.byteLength === 0) return
    const content = message.subarray(1)
    this.#buffer.push({
      seq: this.#totalCount++,
      receivedAt: this.#options.clock.now(),
      channel: this.#channelName(message[0] ?? 0),
      bytes: content.byteLength,
      text: formatPayload(content.subarray(0, maxMessageBytes)),
    })
    if (this.#buffer.length > maxBufferedMessages) {
      this.#buffer.shift()
      this.#skippedCount++
    }
    this.#options.notify()
  }

  /** Each forwarded port has a data channel and an error channel. */
  #channelName(channel: number): string {
    if (!this.#isPortForward) return remoteChannels[channel] ?? `channel ${channel}`
    const ports = this.#request.query.filter(([name]) => name === 'ports').map(([, value]) => value)
    return `${channel % 2 === 0 ? 'port' : 'errors for port'} ${ports[Math.floor(channel / 2)] ?? channel}`
  }
}

function formatPayload(bytes: Buffer): string {
  return bytes.includes(0) ? formatHex(bytes.subarray(0, 1024)) : bytes.toString('utf8')
}
