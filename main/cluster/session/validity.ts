import { isIP } from 'node:net'
import tls from 'node:tls'
import type { Destination } from './failure.ts'
import { getSignatureOptions } from './trust.ts'

const timeoutMs = 3000

const dateFormat = new Intl.DateTimeFormat('en-GB', {
  dateStyle: 'long',
  timeStyle: 'short',
  timeZone: 'UTC',
})

/** Formats a date as "2 January 2020 at 00:00 UTC". */
export function formatUtcDate(date: Date): string {
  return `${dateFormat.format(date)} UTC`
}

/**
 * Returns a sentence with the server certificate's expiry or start date, or '' if unavailable. A failed
 * handshake does not expose the certificate, so this reconnects without verification and sends no data.
 * @param code the TLS error code
 */
export async function describeCertValidity(
  code: string | undefined,
  { server, proxyUrl, tlsServerName }: Destination,
  signal: AbortSignal,
): Promise<string> {
  const isExpired = code === 'CERT_HAS_EXPIRED'
  if ((!isExpired && code !== 'CERT_NOT_YET_VALID') || proxyUrl !== '') return ''
  const certificate = await fetchPeerCertificate(new URL(server), tlsServerName, signal)
  const date = new Date(String(isExpired ? certificate?.valid_to : certificate?.valid_from))
  if (Number.isNaN(date.getTime())) return ''
  return isExpired
    ? ` The expiration date was ${formatUtcDate(date)}.`
    : ` The validity period starts on ${formatUtcDate(date)}.`
}

function fetchPeerCertificate(
  url: URL,
  tlsServerName: string,
  signal: AbortSignal,
): Promise<tls.PeerCertificate | null> {
  const host = url.hostname.replace(/^\[|\]$/g, '')
  const servername = tlsServerName || host
  return new Promise(resolve => {
    const socket = tls.connect({
      ...getSignatureOptions(),
      host,
      port: Number(url.port) || 443,
      rejectUnauthorized: false,
      ...(isIP(servername) === 0 ? { servername } : {}),
    })
    const finish = (certificate: tls.PeerCertificate | null): void => {
      signal.removeEventListener('abort', abort)
      socket.destroy()
      resolve(certificate)
    }
    const abort = (): void => finish(null)
    signal.addEventListener('abort', abort, { once: true })
    socket.setTimeout(timeoutMs, abort)
    socket.on('error', abort)
    socket.on('secureConnect', () => finish(socket.getPeerCertificate()))
  })
}
