/** One certificate of a CA bundle, decoded. */
export interface Certificate {
  /** For example `CN=acme-ca, O=Acme`, with the common name first. */
  readonly subject: string
  readonly issuer: string
  /** Milliseconds since the epoch. */
  readonly notBefore: number
  readonly notAfter: number
  readonly isCertificateAuthority: boolean
  /** Subject alternative names. A CA usually has none. */
  readonly names: readonly string[]
  readonly serial: string
  /** SHA-256, hexadecimal with colons. */
  readonly fingerprint: string
}

export interface CertificateBundle {
  readonly certificates: readonly Certificate[]
  /** The number of PEM blocks in the caBundle that are not valid certificates. */
  readonly invalidCount: number
  /** Empty if at least one certificate was decoded. */
  readonly failure: '' | 'notBase64' | 'notPem' | 'noCertificate'
}

export type BundleState =
  | 'missing' // The API server uses its system trust roots.
  | 'undecodable'
  | 'expired'
  | 'notYetValid'
  | 'notCa' // No valid certificate is a CA or self-signed.
  | 'expiresWithinWeek'
  | 'expiresWithinMonth'
  | 'valid'

const dayMs = 86_400_000

/**
 * The API server accepts a serving certificate signed by any CA in the bundle, so the bundle is valid until
 * the last one expires.
 * @param now Milliseconds since the epoch.
 */
export function getBundleState(bundle: CertificateBundle | null, now: number): BundleState {
  if (bundle === null) return 'missing'
  const { certificates } = bundle
  if (certificates.length === 0) return 'undecodable'
  const pastNotBefore = certificates.filter(cert => cert.notBefore <= now)
  const validNow = pastNotBefore.filter(cert => cert.notAfter > now)
  if (validNow.length === 0) return pastNotBefore.length < certificates.length ? 'notYetValid' : 'expired'
  // Only a CA or a self-signed certificate can be a trust anchor.
  const anchors = validNow.filter(cert => cert.isCertificateAuthority || cert.subject === cert.issuer)
  if (anchors.length === 0) return 'notCa'
  const remainingMs = Math.max(...anchors.map(cert => cert.notAfter)) - now
  if (remainingMs < 7 * dayMs) return 'expiresWithinWeek'
  return remainingMs < 30 * dayMs ? 'expiresWithinMonth' : 'valid'
}

/** Returns the latest expiry in milliseconds since the epoch, or 0 if there are no certificates. */
export function getBundleExpiry(bundle: CertificateBundle | null): number {
  return Math.max(0, ...(bundle?.certificates.map(cert => cert.notAfter) ?? []))
}

/** For example `5 h`, `61 d`, `20 y` or `2 d ago`. */
export function formatTimeUntil(until: number, now: number): string {
  const durationMs = Math.abs(until - now)
  const duration = formatSpan(durationMs)
  return until >= now ? duration : `${duration} ago`
}

function formatSpan(durationMs: number): string {
  if (durationMs < 2 * dayMs) return `${Math.floor(durationMs / 3_600_000)} h`
  return durationMs < 730 * dayMs
    ? `${Math.floor(durationMs / dayMs)} d`
    : `${Math.round(durationMs / (365.25 * dayMs))} y`
}

/** Returns the CN of a distinguished name, or the whole name if it has none. */
export function commonName(subject: string): string {
  return /(?:^|, )CN=([^,]+)/.exec(subject)?.[1] ?? subject
}
