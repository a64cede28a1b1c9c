import { AppError, type AppErrorBody, errorMessage } from '#shared/errors/index.ts'

/** Describes a request's target in error messages. */
export interface Destination {
  readonly context: string
  /** The server URL or socket description. */
  readonly server: string
  readonly proxyUrl: string
  /** For example, `cluster "kind-a" in /home/me/.kube/config`. */
  readonly clusterLabel: string
  /** The cluster's `tls-server-name`, or '' if unset. */
  readonly tlsServerName: string
}

/** Since macOS 15, an app without this permission gets EHOSTUNREACH for local addresses. */
const localNetworkAdvice =
  'For a local address, allow Gatehouse or your terminal in System Settings › Privacy & Security › Local Network.'

/**
 * Converts a DNS, connection, TLS, timeout or proxy failure to a user-facing error.
 * @param purpose the operation, e.g. `list pods`
 */
export function toNetworkError(
  error: unknown,
  destination: Destination,
  purpose: string,
  platform: NodeJS.Platform = process.platform,
): AppError {
  if (error instanceof AppError) return error
  const { code, text } = findRootCause(error)
  const message = formatMessage(code, text, destination)
  const body: AppErrorBody = {
    kind: 'unreachable',
    context: destination.context,
    resource: purpose,
    message: platform === 'darwin' && code === 'EHOSTUNREACH' ? `${message} ${localNetworkAdvice}` : message,
    reason: code || 'Network',
    ...(text === '' ? {} : { causes: [text] }),
  }
  return new AppError(body, { cause: error })
}

/** Whether the connection was reset or closed, in which case a read can be retried immediately. */
export function isConnectionLost(error: unknown): boolean {
  const { code } = findRootCause(error)
  return ['ECONNRESET', 'EPIPE', 'UND_ERR_SOCKET', 'ERR_STREAM_PREMATURE_CLOSE'].includes(code)
}

/** Whether Gatehouse itself destroyed the request's connection. */
export function isConnectionDestroyed(error: unknown): boolean {
  return ['ABORT_ERR', 'UND_ERR_DESTROYED'].includes(findRootCause(error).code)
}

/** Returns the innermost error in the cause chain that has a code. */
function findRootCause(error: unknown): { readonly code: string; readonly text: string } {
  let root = { code: '', text: errorMessage(error) }
  let current: unknown = error
  for (let depth = 0; depth < 8 && current instanceof Error; depth++) {
    if (current instanceof AggregateError && current.errors.length > 0) current = current.errors[0]
    const { code, message, cause } = current as NodeJS.ErrnoException
    if (typeof code === 'string' && !(code === 'UND_ERR_SOCKET' && root.code !== '')) {
      // Node appends advice about its --use-system-ca flag, which does not apply here.
      root = { code, text: message.replace(/; if the root CA is installed locally.*/, '') }
    }
    current = cause
  }
  return root
}

const messagesByCode: Readonly<Record<string, (server: string, label: string) => string>> = {
  ENOTFOUND: server => `DNS lookup failed for ${server}: host not found.`,
  EAI_AGAIN: server => `DNS lookup failed for ${server}: the DNS server did not respond.`,
  ECONNREFUSED: server =>
    `Connection to ${server} refused. Check that the server is running and the port is correct.`,
  EHOSTUNREACH: server => `No route to ${server}. Check your network or VPN.`,
  ENETUNREACH: server => `Cannot reach ${server}: the network is unreachable. Check your network or VPN.`,
  ENETDOWN: () => 'The network is down.',
  ETIMEDOUT: server => `The connection to ${server} timed out.`,
  ECONNRESET: server => `The connection to ${server} was reset.`,
  EPIPE: server => `The connection to ${server} was closed.`,
  ENOENT: server => `The socket ${server} does not exist.`,
  UND_ERR_SOCKET: server => `The connection to ${server} was closed.`,
  CHANNEL_LOST: server => `The connection to ${server} closed unexpectedly.`,
  CHANNEL_SILENT: server => `The connection to ${server} stopped responding.`,
  UND_ERR_CONNECT_TIMEOUT: server => `The connection to ${server} timed out.`,
  UND_ERR_HEADERS_TIMEOUT: server => `Timed out waiting for a response from ${server}.`,
  UND_ERR_BODY_TIMEOUT: server => `Timed out reading the response from ${server}.`,
  CERT_HAS_EXPIRED: server => `The certificate of ${server} has expired.`,
  CERT_NOT_YET_VALID: server => `The certificate of ${server} is not valid yet. Check your computer's clock.`,
  CERT_WITHOUT_SAN: server =>
    `The certificate of ${server} has no subject alternative names. Reissue it with the server's name as a SAN.`,
  DEPTH_ZERO_SELF_SIGNED_CERT: unknownCaMessage,
  SELF_SIGNED_CERT_IN_CHAIN: unknownCaMessage,
  UNABLE_TO_GET_ISSUER_CERT: unknownCaMessage,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: unknownCaMessage,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: unknownCaMessage,
  CERT_SIGNATURE_FAILURE: unknownCaMessage,
  ERR_SSL_WRONG_VERSION_NUMBER: server =>
    `${server} does not use TLS. The URL may need http instead of https.`,
  ERR_SSL_PACKET_LENGTH_TOO_LONG: server => `${server} does not use TLS.`,
}

function hostnameMismatchMessage({ server, clusterLabel, tlsServerName }: Destination): string {
  if (tlsServerName !== '') {
    return `The certificate of ${server} is not valid for ${tlsServerName}, the tls-server-name of the ${clusterLabel}.`
  }
  return `The certificate of ${server} is for a different hostname. If this is expected, set tls-server-name for the ${clusterLabel}.`
}

function unknownCaMessage(server: string, label: string): string {
  return `The certificate of ${server} is not signed by the CA configured for the ${label}.`
}

function formatMessage(code: string, text: string, destination: Destination): string {
  const { server, proxyUrl, clusterLabel } = destination
  if (proxyUrl !== '' && isProxyFailure(code, text)) {
    return `The proxy ${withoutCredentials(proxyUrl)} could not connect to ${server}: ${text}.`
  }
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return hostnameMismatchMessage(destination)
  const format = messagesByCode[code]
  if (format !== undefined) {
    const proxyNote =
      proxyUrl === '' ? '' : ` The connection goes through the proxy ${withoutCredentials(proxyUrl)}.`
    return `${format(server, clusterLabel)}${proxyNote}`
  }
  if (/ALERT_CERTIFICATE_EXPIRED/.test(code))
    return `${server} rejected the client certificate because it has expired.`
  if (/ALERT_CERTIFICATE_REQUIRED/.test(code)) {
    return `${server} requires a client certificate, but the kubeconfig has none.`
  }
  if (/certificate|ALERT_|TLS|SSL/i.test(code)) return `The TLS handshake with ${server} failed: ${text}.`
  return `The connection to ${server} failed: ${text}.`
}

function isProxyFailure(code: string, text: string): boolean {
  return /proxy|socks|tunnel/i.test(`${code} ${text}`)
}

function withoutCredentials(address: string): string {
  if (!URL.canParse(address)) return address
  const url = new URL(address)
  return `${url.protocol}//${url.host}`
}

export function toErrorBody(error: unknown): AppErrorBody {
  if (error instanceof AppError) return error.body
  return { kind: 'serverFault', message: errorMessage(error) }
}
