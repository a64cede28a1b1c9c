import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import tls from 'node:tls'
import { once } from '#shared/async/index.ts'
import { errorMessage } from '#shared/errors/index.ts'

let systemTrust: tls.SecureContextOptions | undefined
let extraCaFile: string | undefined

/** The signature algorithms that Go accepts. Electron's BoringSSL omits Ed25519 and P-521 by default. */
const sigalgs = [
  'ecdsa_secp256r1_sha256',
  'ecdsa_secp384r1_sha384',
  'ecdsa_secp521r1_sha512',
  'ed25519',
  'rsa_pss_rsae_sha256',
  'rsa_pss_rsae_sha384',
  'rsa_pss_rsae_sha512',
  'rsa_pkcs1_sha256',
  'rsa_pkcs1_sha384',
  'rsa_pkcs1_sha512',
].join(':')

/** TLS options for Go's signature algorithms. Empty if the TLS library rejects the list. */
export const getSignatureOptions = once((): tls.SecureContextOptions => {
  try {
    tls.createSecureContext({ sigalgs, ca: [] })
    return { sigalgs }
  } catch {
    return {}
  }
})

/**
 * TLS options that trust a CA bundle, or the system's CAs without one. As in Go, every certificate
 * in a bundle is a trust anchor, whether or not it is self-signed.
 */
export function getTrustOptions(
  ca: string | undefined,
  warn: (message: string) => void,
): tls.SecureContextOptions {
  const anchors = ca === undefined ? loadSystemTrust(warn) : { ca, allowPartialTrustChain: true }
  return { ...anchors, ...getSignatureOptions(), minVersion: 'TLSv1.2' }
}

/**
 * Also trusts the CAs in a PEM file. The packaged app needs this, because an Electron fuse disables
 * NODE_EXTRA_CA_CERTS.
 */
export function trustExtraCas(file: string | undefined): void {
  extraCaFile = file
  systemTrust = undefined
}

function readExtraCas(warn: (message: string) => void): readonly string[] {
  if (!extraCaFile) return []
  try {
    const blocks = readFileSync(extraCaFile, 'utf8').match(
      /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g,
    )
    if (blocks === null) throw new Error('the file contains no PEM certificate')
    return blocks.map(block => new X509Certificate(block).toString())
  } catch (error) {
    warn(`Cannot load NODE_EXTRA_CA_CERTS (${extraCaFile}): ${errorMessage(error)}`)
    return []
  }
}

/**
 * Adds the system's CAs to Node's. Setting the process default saves 20 to 50 ms per TLS context.
 * Node 24.0 to 24.4 cannot do that, so the certificates are returned as an option there.
 */
function loadSystemTrust(warn: (message: string) => void): tls.SecureContextOptions {
  if (systemTrust !== undefined) return systemTrust
  try {
    const installed = [...tls.getCACertificates('default'), ...tls.getCACertificates('system')]
    const ca = [...new Set([...installed, ...readExtraCas(warn)])]
    const canSetDefault = typeof tls.setDefaultCACertificates === 'function'
    if (canSetDefault) tls.setDefaultCACertificates(ca)
    systemTrust = canSetDefault ? {} : { ca }
    return systemTrust
  } catch (error) {
    warn(`Cannot load the system CA certificates: ${errorMessage(error)}`)
    return {}
  }
}

/** Checks the subject alternative names only. Node would fall back to the common name, and Go does not. */
export function verifyHostname(host: string, certificate: tls.PeerCertificate): Error | undefined {
  if (!certificate.subjectaltname) {
    const error = new Error('the certificate has a common name (CN) but no subject alternative names')
    return Object.assign(error, { code: 'CERT_WITHOUT_SAN' })
  }
  return tls.checkServerIdentity(host, { ...certificate, subject: { ...certificate.subject, CN: '' } })
}
