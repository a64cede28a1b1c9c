/** The kubelet's side of a WebSocket port forward. Source: k8s.io/cri-streaming, portforward/websocket.go. */
import type { IncomingMessage } from 'node:http'
import { Duplex } from 'node:stream'
import { WebSocketServer } from 'ws'

const dataChannel = 0
const errorChannel = 1

/** Completes the upgrade, and passes the forwarded connection to `connect`, which returns false to refuse it. */
export function servePortForward(
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  connect: (port: number, stream: Duplex) => boolean,
): void {
  const port = Number(new URLSearchParams(request.url?.split('?')[1]).get('port'))
  new WebSocketServer({ noServer: true }).handleUpgrade(request, socket, head, webSocket => {
    const send = (channel: number, data: Buffer, done?: () => void): void =>
      webSocket.send(Buffer.concat([Buffer.of(channel), data]), done)
    for (const channel of [dataChannel, errorChannel]) send(channel, Buffer.of(port & 0xff, port >> 8))
    const stream = new Duplex({
      read: () => undefined,
      write: (chunk, _encoding, done) => send(dataChannel, chunk, () => done()),
      final: () => webSocket.close(),
    })
    stream.on('close', () => webSocket.close())
    webSocket.on('message', (message: Buffer) => stream.push(message.subarray(1)))
    webSocket.on('close', () => stream.destroy())
    webSocket.on('error', () => stream.destroy())
    if (!connect(port, stream)) send(errorChannel, Buffer.from('connection refused'), () => webSocket.close())
  })
}
