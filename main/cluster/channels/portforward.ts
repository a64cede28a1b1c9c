import { Buffer } from 'node:buffer'
import { Duplex } from 'node:stream'
import { resourcePath } from '#main/cluster/api/index.ts'
import type { ChannelSocket, ClusterSession } from '#main/cluster/session/index.ts'
import { AppError, type AppErrorBody, asError } from '#shared/errors/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { encodeFrame } from './remoteProcess.ts'

export interface PortTarget {
  readonly namespace: string
  readonly pod: string
  /** The port does not have to be declared by a container. */
  readonly port: number
}

/**
 * Opens a TCP connection to a Pod's port, with backpressure in both directions. Later failures destroy the
 * stream with an AppError. The protocol has no half-close, so the Pod does not see the writable side end
 * (docs/development/decisions/0009-port-forward.md).
 * Protocol: k8s.io/kubelet, pkg/cri/streaming/portforward/websocket.go.
 * @throws AppError if the server rejects the request or is unreachable
 */
export async function openPort(
  session: ClusterSession,
  target: PortTarget,
  signal?: AbortSignal,
): Promise<Duplex> {
  const { namespace, pod, port } = target
  const socket = await session.connect({
    path: resourcePath(podResource, { namespace, name: pod, subresource: 'portforward' }),
    query: [['ports', String(port)]],
    protocols: ['v4.channel.k8s.io'],
    purpose: `forward to port ${port} of pod ${namespace}/${pod}`,
    ...(signal === undefined ? {} : { signal }),
  })
  return new PortStream(socket, target, session.context)
}

const podResource = { group: '', version: 'v1', resource: 'pods' }
const dataChannel = 0
const errorChannel = 1
/** Each channel starts with the port number, little-endian. */
const portHeaderBytes = 2
/** Kubelet errors are normally one or two lines. */
const maxErrorLength = 4096
/** Servers buffer a whole message before forwarding it. */
const maxMessageBytes = 65_536

class PortStream extends Duplex {
  readonly #socket: ChannelSocket
  readonly #messages: AsyncIterator<Uint8Array>
  readonly #target: PortTarget
  readonly #context: ContextId
  /** Bytes of the port header still expected on each channel. */
  readonly #headerBytesLeft = [portHeaderBytes, portHeaderBytes]
  #receivedPort = 0
  #errorText = ''

  constructor(socket: ChannelSocket, target: PortTarget, context: ContextId) {
    super({ allowHalfOpen: true })
    this.#socket = socket
    this.#messages = socket.messages[Symbol.asyncIterator]()
    this.#target = target
    this.#context = context
  }

  override _read(): void {
    this.#receive().catch((error: unknown) => this.destroy(asError(error)))
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: (error?: Error | null) => void): void {
    this.#send(chunk).then(
      () => done(),
      (error: unknown) => done(asError(error)),
    )
  }

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    this.#socket.close()
    done(error)
  }

  async #send(chunk: Buffer): Promise<void> {
    for (let offset = 0; offset < chunk.byteLength; offset += maxMessageBytes)
      await this.#socket.send(encodeFrame(dataChannel, chunk.subarray(offset, offset + maxMessageBytes)))
  }

  /** Reads messages until one contains data. */
  async #receive(): Promise<void> {
    for (;;) {
      const { done, value } = await this.#messages.next()
      if (done === true) return await this.#handleEnd()
      const [channel] = value
      if (channel !== dataChannel && channel !== errorChannel) continue
      const message = Buffer.from(value.buffer, value.byteOffset, value.byteLength)
      const content = this.#stripPortHeader(channel, message)
      if (content.byteLength === 0) continue
      if (channel === dataChannel) {
        this.push(content)
        return
      }
      this.#errorText = (this.#errorText + content.toString()).slice(0, maxErrorLength)
    }
  }

  #stripPortHeader(channel: number, message: Buffer): Buffer {
    const remaining = this.#headerBytesLeft[channel] ?? 0
    const consumed = Math.min(remaining, message.byteLength - 1)
    if (consumed === 0) return message.subarray(1)
    this.#headerBytesLeft[channel] = remaining - consumed
    if (channel === dataChannel) {
      for (let offset = 0; offset < consumed; offset++)
        this.#receivedPort |= (message[offset + 1] ?? 0) << (8 * (portHeaderBytes - remaining + offset))
      if (remaining === consumed && this.#receivedPort !== this.#target.port)
        throw new AppError(this.#portMismatchError())
    }
    return message.subarray(1 + consumed)
  }

  async #handleEnd(): Promise<void> {
    const { error } = await this.#socket.closed
    if (this.#errorText !== '') throw new AppError(this.#kubeletError())
    if (error !== undefined) throw new AppError(error)
    this.push(null)
  }

  #kubeletError(): AppErrorBody {
    const { namespace, pod, port } = this.#target
    const isRefused = /connection refused/i.test(this.#errorText)
    const message = isRefused
      ? `Connection refused: no process is listening on port ${port} in Pod ${namespace}/${pod}.`
      : `The kubelet closed the connection to port ${port} of Pod ${namespace}/${pod}.`
    return { ...this.#errorBody('unreachable', message), causes: [this.#errorText.trim()] }
  }

  #portMismatchError(): AppErrorBody {
    return this.#errorBody(
      'serverFault',
      `The kubelet responded for port ${this.#receivedPort} instead of the requested port ${this.#target.port}.`,
    )
  }

  #errorBody(kind: AppErrorBody['kind'], message: string): AppErrorBody {
    const { namespace, pod, port } = this.#target
    const resource = `forward to port ${port} of pod ${namespace}/${pod}`
    return { kind, message, context: this.#context, resource }
  }
}
