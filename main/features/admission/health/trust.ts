import type { X509Certificate } from 'node:crypto'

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
