import { createHash, createPrivateKey, createPublicKey, type KeyObject, sign } from 'node:crypto'

/**
 * Generates X.509 certificates at startup, so that expiry dates are relative to the current time. DER is
 * encoded manually because node:crypto cannot create certificates. Keys are derived from names, so the output
 * is deterministic.
 */

const derElement = (tag: number, ...parts: readonly Uint8Array[]): Buffer => {
  const content = Buffer.concat(parts)
  return Buffer.concat([Buffer.from([tag]), encodeLength(content.length), content])
}

function encodeLength(length: number): Buffer {
  if (length < 0x80) return Buffer.from([length])
  const bytes = Buffer.from(length.toString(16).padStart(length > 0xff ? 4 : 2, '0'), 'hex')
  return Buffer.concat([Buffer.from([0x80 | bytes.length]), bytes])
}

const sequence = (...parts: readonly Uint8Array[]): Buffer => derElement(0x30, ...parts)
const derSet = (...parts: readonly Uint8Array[]): Buffer => derElement(0x31, ...parts)
const octetString = (content: Uint8Array): Buffer => derElement(0x04, content)
const utf8String = (text: string): Buffer => derElement(0x0c, Buffer.from(text))
const derTrue = Buffer.from([0x01, 0x01, 0xff])
const bitString = (content: Uint8Array, unusedBits = 0): Buffer =>
  derElement(0x03, Buffer.from([unusedBits]), content)

/** An object identifier, from its DER content in hex (RFC 5280, RFC 8410). */
const oid = (hex: string): Buffer => derElement(0x06, Buffer.from(hex, 'hex'))
const ed25519 = sequence(oid('2b6570'))
const commonName = oid('550403')
const organization = oid('55040a')
const keyUsage = oid('551d0f')
const basicConstraints = oid('551d13')
const subjectAltName = oid('551d11')
const extendedKeyUsage = oid('551d25')
const serverAuth = oid('2b06010505070301')

/** RFC 5280 requires UTCTime through 2049 and GeneralizedTime afterwards. */
function encodeTime(epochMs: number): Buffer {
  const digits = new Date(epochMs).toISOString().replace(/[-:T]/g, '').slice(0, 14)
  return digits < '2050'
    ? derElement(0x17, Buffer.from(`${digits.slice(2)}Z`))
    : derElement(0x18, Buffer.from(`${digits}Z`))
}

function distinguishedName(name: string): Buffer {
  const attribute = (type: Buffer, value: string): Buffer => derSet(sequence(type, utf8String(value)))
  return sequence(attribute(organization, 'Lanternfish Trading'), attribute(commonName, name))
}

function derivePrivateKey(name: string): KeyObject {
  const seed = createHash('sha256').update(`sample key of ${name}`).digest()
  const pkcs8Header = Buffer.from('302e020100300506032b657004220420', 'hex')
  return createPrivateKey({ key: Buffer.concat([pkcs8Header, seed]), format: 'der', type: 'pkcs8' })
}

export interface CertificateOptions {
  readonly name: string
  /** The signing CA. If it equals `name`, the certificate is a self-signed CA. */
  readonly issuer: string
  /** Milliseconds since the epoch. */
  readonly notBefore: number
  readonly notAfter: number
  /** DNS names of a serving certificate. */
  readonly dnsNames?: readonly string[]
}

function encodeExtensions({ name, issuer, dnsNames = [] }: CertificateOptions): Buffer {
  const entries =
    name === issuer
      ? [
          sequence(basicConstraints, derTrue, octetString(sequence(derTrue))),
          sequence(keyUsage, derTrue, octetString(bitString(Buffer.from([0x06]), 1))), // keyCertSign, cRLSign
        ]
      : [
          sequence(keyUsage, derTrue, octetString(bitString(Buffer.from([0x80]), 7))), // digitalSignature
          sequence(extendedKeyUsage, octetString(sequence(serverAuth))),
          sequence(
            subjectAltName,
            octetString(sequence(...dnsNames.map(dns => derElement(0x82, Buffer.from(dns))))),
          ),
        ]
  return derElement(0xa3, sequence(...entries))
}

/** Returns a PEM-encoded certificate. */
export function createCertificate(options: CertificateOptions): string {
  const { name, issuer, notBefore, notAfter } = options
  const publicKey = createPublicKey(derivePrivateKey(name)).export({ format: 'der', type: 'spki' })
  const serial = createHash('sha256').update(`${name}|${issuer}|${notBefore}`).digest().subarray(0, 16)
  serial[0] = ((serial[0] ?? 0) & 0x7f) | 0x40 // Positive, with no leading zero byte.
  const tbsCertificate = sequence(
    derElement(0xa0, derElement(0x02, Buffer.from([2]))), // X.509 v3
    derElement(0x02, serial),
    ed25519,
    distinguishedName(issuer),
    sequence(encodeTime(notBefore), encodeTime(notAfter)),
    distinguishedName(name),
    publicKey,
    encodeExtensions(options),
  )
  const signature = sign(null, tbsCertificate, derivePrivateKey(issuer))
  return toPem('CERTIFICATE', sequence(tbsCertificate, ed25519, bitString(signature)))
}

/** Returns the PEM-encoded private key for `createCertificate({ name })`. */
export function getPrivateKeyPem(name: string): string {
  return String(derivePrivateKey(name).export({ format: 'pem', type: 'pkcs8' }))
}

function toPem(label: string, der: Buffer): string {
  const lines = der.toString('base64').match(/.{1,64}/g) ?? []
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`
}

export const base64 = (text: string): string => Buffer.from(text).toString('base64')
