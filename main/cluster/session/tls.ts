import { createHash, createPrivateKey, X509Certificate } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { isIP } from 'node:net'
import tls from 'node:tls'
import type { ResolvedContext, TlsMaterial } from '#main/cluster/kubeconfig/index.ts'
import type { ConnectionCertificates } from '#main/platform/diagnostics/requestRecorder.ts'
import { AppError } from '#shared/errors/index.ts'
import { getTrustOptions, verifyHostname } from './trust.ts'

/** A client certificate and its key as PEM, from the kubeconfig or from an exec plugin. */
export interface CertificatePair {
  readonly certificate: string
  readonly key: string
}

/** The TLS options for server verification and client authentication. */
export type TlsConnectOptions = Pick<
  tls.ConnectionOptions,
  'secureContext' | 'rejectUnauthorized' | 'servername' | 'checkServerIdentity'
>

export interface TlsHooks {
  /** Called with the connection's certificates at setup, and on each verified handshake. */
  readonly onCertificates?: ((certificates: ConnectionCertificates) => void) | undefined
  /** Logs a problem with the local machine's configuration. */
  readonly warn: (message: string) => void
}

/** TLS options with a content fingerprint for change detection. */
export interface TlsSettings {
  readonly options: TlsConnectOptions
  readonly fingerprint: string
  /** Null if there is no client certificate. */
  readonly clientCertExpiry: Date | null
}

/**
 * Loads certificates and keys and builds the TLS options. The host name is verified during the handshake, so
 * a mismatch fails before any credentials are sent.
 * @param pluginCertificate overrides the kubeconfig's client certificate
 * @throws AppError `badConfig` naming the file and the entry
 */
export async function loadTls(
  context: ResolvedContext,
  pluginCertificate: CertificatePair | null,
  { onCertificates, warn }: TlsHooks,
): Promise<TlsSettings> {
  const { ca, insecure, serverName } = context.tls
  const caPem = ca && (await readTlsMaterial(ca, `CA certificate of the ${context.clusterLabel}`, context))
  const keyPair = pluginCertificate ?? (await readKeyPair(context))
  if (caPem !== undefined)
    validateCertificate(caPem, `CA certificate of the ${context.clusterLabel}`, context)
  if (keyPair !== null) validateKeyPair(keyPair, context)
  const host = new URL(context.server).hostname.replace(/^\[|\]$/g, '')
  const expectedHost = serverName || host
  const isPlainHttp = new URL(context.server).protocol === 'http:'
  const client = keyPair?.certificate ?? null
  const clientOptions = keyPair && { cert: keyPair.certificate, key: keyPair.key }
  const options: TlsConnectOptions = {
    // Loading the system CAs is slow, and unnecessary for plain HTTP.
    ...(isPlainHttp
      ? {}
      : { secureContext: tls.createSecureContext({ ...getTrustOptions(caPem, warn), ...clientOptions }) }),
    rejectUnauthorized: !insecure,
    // SNI cannot be an IP address. The address is still verified below.
    ...(isIP(expectedHost) === 0 ? { servername: expectedHost } : {}),
    checkServerIdentity: (_host, certificate) => {
      onCertificates?.({ server: certificate.raw, client, verification: 'verified' })
      return verifyHostname(expectedHost, certificate)
    },
  }
  const verification = isPlainHttp ? 'plain' : insecure ? 'notVerified' : 'verified'
  onCertificates?.({ server: null, client: isPlainHttp ? null : client, verification })
  const content = JSON.stringify([caPem, keyPair, insecure, expectedHost])
  return {
    options,
    fingerprint: createHash('sha256').update(content).digest('hex'),
    clientCertExpiry: keyPair && new X509Certificate(keyPair.certificate).validToDate,
  }
}

async function readKeyPair(context: ResolvedContext): Promise<CertificatePair | null> {
  const { clientCertificate, userLabel } = context
  if (clientCertificate === undefined) return null
  const { certificate, key } = clientCertificate
  return {
    certificate: await readTlsMaterial(certificate, `client certificate of the ${userLabel}`, context),
    key: await readTlsMaterial(key, `client key of the ${userLabel}`, context),
  }
}

/** @throws AppError `badConfig` that names the resolved path */
export async function readTlsMaterial(
  material: TlsMaterial,
  description: string,
  context: Pick<ResolvedContext, 'id'>,
): Promise<string> {
  if (material.type === 'data') return Buffer.from(material.base64, 'base64').toString('utf8')
  try {
    return await readFile(material.path, 'utf8')
  } catch (error) {
    const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT'
    const reason = isMissing ? 'does not exist' : `cannot be read (${(error as Error).message})`
    const configuredAs = material.rawPath === material.path ? '' : ` (configured as ${material.rawPath})`
    const message = `Cannot load the ${description}: the file ${material.path}${configuredAs} ${reason}.`
    throw badConfig(context.id, message, error)
  }
}

/** Node silently ignores text without a certificate, which causes a confusing TLS error later. */
function validateCertificate(pem: string, description: string, context: ResolvedContext): void {
  try {
    if (!/-----BEGIN (TRUSTED |X509 )?CERTIFICATE-----/.test(pem)) throw new Error('no PEM certificate found')
    new X509Certificate(pem)
  } catch (error) {
    throw badConfig(context.id, `The ${description} is not a valid PEM certificate.`, error)
  }
}

function validateKeyPair(keyPair: CertificatePair, context: ResolvedContext): void {
  const { userLabel } = context
  validateCertificate(keyPair.certificate, `client certificate of the ${userLabel}`, context)
  let isMatch: boolean
  try {
    isMatch = new X509Certificate(keyPair.certificate).checkPrivateKey(createPrivateKey(keyPair.key))
  } catch (error) {
    throw badConfig(context.id, `The client key of the ${userLabel} is not a valid private key.`, error)
  }
  if (!isMatch)
    throw badConfig(context.id, `The client certificate and key of the ${userLabel} do not match.`)
}

function badConfig(contextId: string, message: string, cause?: unknown): AppError {
  return new AppError({ kind: 'badConfig', context: contextId, message }, { cause })
}
