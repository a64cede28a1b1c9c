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

/** A decoded caBundle. `rejected` counts PEM blocks that are not valid certificates. */
export interface CertificateBundle {
  readonly certificates: readonly Certificate[]
  readonly rejected: number
  /** Empty if at least one certificate was decoded. */
  readonly failure: '' | 'notBase64' | 'notPem' | 'noCertificate'
}

export type BundleState =
  | 'missing' // The API server uses its system trust roots.
  | 'undecodable'
  | 'expired'
  | 'notYetValid'
  | 'notAuthority'
  | 'expiresWithinWeek'
  | 'expiresWithinMonth'
  | 'valid'

const day = 86_400_000

/**
 * The API server accepts a serving certificate signed by any CA in the bundle, so the bundle is valid until
 * the last one expires.
 * @param now Milliseconds since the epoch.
 */
export function bundleState(bundle: CertificateBundle | null, now: number): BundleState {
  if (bundle === null) return 'missing'
  const { certificates } = bundle
  if (certificates.length === 0) return 'undecodable'
  const begun = certificates.filter(each => each.notBefore <= now)
  const current = begun.filter(each => each.notAfter > now)
  if (current.length === 0) return begun.length < certificates.length ? 'notYetValid' : 'expired'
  // Only a CA or a self-signed certificate can be a trust anchor.
  const anchors = current.filter(each => each.isCertificateAuthority || each.subject === each.issuer)
  if (anchors.length === 0) return 'notAuthority'
  const left = Math.max(...anchors.map(each => each.notAfter)) - now
  if (left < 7 * day) return 'expiresWithinWeek'
  return left < 30 * day ? 'expiresWithinMonth' : 'valid'
}

/** Returns the latest expiry in milliseconds since the epoch, or 0 if there are no certificates. */
export function bundleEnd(bundle: CertificateBundle | null): number {
  return Math.max(0, ...(bundle?.certificates.map(each => each.notAfter) ?? []))
}

/** For example `5 h`, `61 d`, `20 y` or `2 d ago`. */
export function spanInWords(until: number, now: number): string {
  const distance = Math.abs(until - now)
  const amount = amountInWords(distance)
  return until >= now ? amount : `${amount} ago`
}

function amountInWords(distance: number): string {
  if (distance < 2 * day) return `${Math.floor(distance / 3_600_000)} h`
  return distance < 730 * day
    ? `${Math.floor(distance / day)} d`
    : `${Math.round(distance / (365.25 * day))} y`
}

/** Returns the CN of a distinguished name, or the whole name if it has none. */
export function commonName(subject: string): string {
  return /(?:^|, )CN=([^,]+)/.exec(subject)?.[1] ?? subject
}
