import { X509Certificate } from 'node:crypto'
import type { Duplex } from 'node:stream'
import { connect, type DetailedPeerCertificate } from 'node:tls'
import { signatureOptions } from '#main/cluster/session/index.ts'
import { AppError, errorMessage } from '#shared/errors/index.ts'

const patience = 10_000
/** Time allowed for flushing the final handshake bytes. */
const leaving = 1000
const longestChain = 10

/**
 * Performs a TLS handshake over `stream` and returns the server's unverified certificate chain, leaf first.
 * Sends no application data, and destroys the stream afterward.
 * @throws AppError if the handshake fails
 */
export function presentedChain(
  stream: Duplex,
  serverName: string,
  signal: AbortSignal,
): Promise<readonly X509Certificate[]> {
  const { promise, resolve, reject } = Promise.withResolvers<readonly X509Certificate[]>()
  const fail = (error: unknown): void => reject(notPresented(error))
  // Skip verification so that untrusted certificates can be inspected. No application data is sent.
  const socket = connect({
    ...signatureOptions(),
    socket: stream,
    servername: serverName,
    rejectUnauthorized: false,
  })
  const limit = AbortSignal.any([signal, AbortSignal.timeout(patience)])
  const abort = (): void => fail(limit.reason)
  limit.addEventListener('abort', abort, { once: true })
  if (limit.aborted) abort()
  socket.once('secureConnect', () => resolve(chainOf(socket.getPeerCertificate(true))))
  socket.on('error', fail)
  socket.on('close', () => fail(new Error('the connection was closed')))
  stream.on('error', fail)
  const destroy = (): void => {
    socket.destroy()
    stream.destroy()
  }
  return promise.then(
    chain => {
      limit.removeEventListener('abort', abort)
      // Close gracefully. Otherwise the server would see an incomplete handshake and log an error.
      const timer = setTimeout(destroy, leaving)
      stream.once('close', () => clearTimeout(timer))
      socket.end(destroy)
      return chain
    },
    (error: unknown) => {
      limit.removeEventListener('abort', abort)
      destroy()
      throw error
    },
  )
}

function chainOf(leaf: DetailedPeerCertificate): readonly X509Certificate[] {
  const chain: X509Certificate[] = []
  // A self-signed certificate is its own issuer, so stop at the first repeat.
  for (let at: DetailedPeerCertificate | undefined = leaf; at?.raw !== undefined; at = at.issuerCertificate) {
    const certificate = new X509Certificate(at.raw)
    if (chain.length >= longestChain || chain.some(one => one.fingerprint256 === certificate.fingerprint256))
      break
    chain.push(certificate)
  }
  return chain
}

function notPresented(error: unknown): AppError {
  if (error instanceof AppError) return error
  const isLate = error instanceof Error && error.name === 'TimeoutError'
  const message = isLate
    ? `The TLS handshake timed out after ${patience / 1000} s.`
    : `The TLS handshake failed: ${errorMessage(error)}.`
  return new AppError({ kind: 'unreachable', message })
}
