import { X509Certificate } from 'node:crypto'
import { LRUCache } from 'lru-cache'
import type { Certificate, CertificateBundle } from '#shared/admission/model/certificates.ts'

const pemBlockPattern = /-----BEGIN ([A-Z0-9 ]+)-----[\s\S]*?-----END \1-----/g

/**
 * Decodes a caBundle (base64-encoded PEM). Like the API server, skips blocks that are not certificates. Never
 * throws.
 */
export function decodeBundle(caBundle: string): CertificateBundle {
  const base64 = caBundle.replaceAll(/\s+/g, '')
  if (base64 === '' || !/^[A-Za-z0-9+/]+={0,2}$/.test(base64)) return failedBundle('notBase64')
  const text = Buffer.from(base64, 'base64').toString('latin1')
  const blocks = [...text.matchAll(pemBlockPattern)]
  if (blocks.length === 0) return failedBundle('notPem')
  const certificates = readPem(text).map(describeCertificate)
  const invalidCount = blocks.length - certificates.length
  return { certificates, invalidCount, failure: certificates.length === 0 ? 'noCertificate' : '' }
}

function failedBundle(failure: CertificateBundle['failure']): CertificateBundle {
  return { certificates: [], invalidCount: 0, failure }
}

export function describeCertificate(certificate: X509Certificate): Certificate {
  return {
    subject: formatDistinguishedName(certificate.subject),
    issuer: formatDistinguishedName(certificate.issuer),
    notBefore: Date.parse(certificate.validFrom) || 0,
    notAfter: Date.parse(certificate.validTo) || 0,
    isCertificateAuthority: certificate.ca,
    names: parseAltNames(certificate.subjectAltName),
    serial: certificate.serialNumber,
    fingerprint: certificate.fingerprint256,
  }
}

// Converts Node's one-attribute-per-line name to a single line, with the common name first.
function formatDistinguishedName(name: string | undefined): string {
  const attributes = (name ?? '').split('\n').filter(part => part !== '')
  const commonNames = attributes.filter(part => part.startsWith('CN='))
  return [...commonNames, ...attributes.filter(part => !commonNames.includes(part))].join(', ')
}

function parseAltNames(altNames: string | undefined): readonly string[] {
  return (altNames ?? '')
    .split(', ')
    .filter(part => part !== '')
    .map(part => part.replace(/^(?:DNS|IP Address|URI|email):/, ''))
}

/** Parses the certificates in PEM text, in order, skipping other blocks. */
export function readPem(text: string): readonly X509Certificate[] {
  return [...text.matchAll(pemBlockPattern)].flatMap(([pem, label]) => {
    if (label !== 'CERTIFICATE') return []
    try {
      return [new X509Certificate(pem)]
    } catch {
      return [] // Skip malformed certificates.
    }
  })
}

/** Clusters rarely have more webhooks than this. */
const maxCachedBundles = 1000

export type BundleDecoder = typeof decodeBundle

/** Returns a memoized `decodeBundle`. Configurations change far more often than their bundles. */
export function createBundleDecoder(): BundleDecoder {
  const cache = new LRUCache<string, CertificateBundle>({
    max: maxCachedBundles,
    memoMethod: text => decodeBundle(text),
  })
  return caBundle => cache.memo(caBundle)
}

/** Whether the chain leads to a certificate in the CA bundle. */
export function isTrusted(chain: readonly X509Certificate[], bundle: readonly X509Certificate[]): boolean {
  for (const [index, certificate] of chain.entries()) {
    const isInBundle = bundle.some(root => root.fingerprint256 === certificate.fingerprint256)
    if (isInBundle || bundle.some(root => isIssuedBy(certificate, root))) return true
    const next = chain[index + 1]
    if (next === undefined || !isIssuedBy(certificate, next)) return false
  }
  return false
}

function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey)
}
