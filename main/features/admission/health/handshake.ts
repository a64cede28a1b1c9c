import { X509Certificate } from 'node:crypto'
import type { Duplex } from 'node:stream'
import { connect, type DetailedPeerCertificate } from 'node:tls'
import { getSignatureOptions, raceWithAbort } from '#main/cluster/session/index.ts'
import { AppError, appError, errorMessage } from '#shared/errors/index.ts'

export const handshakeTimeoutMs = 10_000
/** Time allowed for flushing the final handshake bytes. */
const closeTimeoutMs = 1000
const maxChainLength = 10

/**
 * Performs a TLS handshake over `stream` and returns the server's unverified certificate chain, leaf first.
 * Sends no application data, and destroys the stream afterward.
 * @throws AppError if the handshake fails
 */
export async function fetchCertificateChain(
  stream: Duplex,
  serverName: string,
  signal: AbortSignal,
): Promise<readonly X509Certificate[]> {
  const { promise, resolve, reject } = Promise.withResolvers<readonly X509Certificate[]>()
  // Skip verification so that untrusted certificates can be inspected. No application data is sent.
  const socket = connect({
    ...getSignatureOptions(),
    socket: stream,
    servername: serverName,
    rejectUnauthorized: false,
  })
  socket.once('secureConnect', () => resolve(buildChain(socket.getPeerCertificate(true))))
  socket.on('error', reject)
  socket.on('close', () => reject(new Error('the connection was closed')))
  stream.on('error', reject)
  const destroy = (): void => {
    socket.destroy()
    stream.destroy()
  }
  const combinedSignal = AbortSignal.any([signal, AbortSignal.timeout(handshakeTimeoutMs)])
  const chain = await raceWithAbort(promise, combinedSignal).catch((error: unknown) => {
    destroy()
    throw toHandshakeError(error)
  })
  // Close gracefully. Otherwise the server would see an incomplete handshake and log an error.
  const timer = setTimeout(destroy, closeTimeoutMs)
  stream.once('close', () => clearTimeout(timer))
  socket.end(destroy)
  return chain
}

function buildChain(leaf: DetailedPeerCertificate): readonly X509Certificate[] {
  const chain: X509Certificate[] = []
  // A self-signed certificate is its own issuer, so stop at the first repeat.
  for (
    let current: DetailedPeerCertificate | undefined = leaf;
    current?.raw !== undefined;
    current = current.issuerCertificate
  ) {
    const certificate = new X509Certificate(current.raw)
    if (
      chain.length >= maxChainLength ||
      chain.some(existing => existing.fingerprint256 === certificate.fingerprint256)
    )
      break
    chain.push(certificate)
  }
  return chain
}

function toHandshakeError(error: unknown): AppError {
  if (error instanceof AppError) return error
  const isTimeout = error instanceof Error && error.name === 'TimeoutError'
  const message = isTimeout
    ? `The TLS handshake timed out after ${handshakeTimeoutMs / 1000} s.`
    : `The TLS handshake failed: ${errorMessage(error)}.`
  return appError('unreachable', message)
}
