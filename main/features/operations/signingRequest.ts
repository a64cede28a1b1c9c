// @peculiar/x509 needs the Reflect metadata polyfill. Both are large, so import this module lazily.
import 'core-js/full/reflect/index.js'
import { Pkcs10CertificateRequest, SubjectAlternativeNameExtension } from '@peculiar/x509'

const sanLabels: Readonly<Record<string, string>> = { dns: 'DNS', url: 'URI', ip: 'IP' }

/**
 * The identity that a CSR requests: `O=admins`, `CN=jane`, `DNS:shop.example`. Empty if it cannot be parsed.
 * @param request `spec.request`: a base64-encoded PEM block of PKCS #10
 */
export function parseRequestedIdentity(request: string): readonly string[] {
  const pem = Buffer.from(request, 'base64').toString('latin1')
  // With several blocks, the API server might use a different one than the one shown.
  if (pem.split('-----BEGIN').length !== 2) return []
  const [, body = ''] = /-----BEGIN CERTIFICATE REQUEST-----([\s\w+/=]*)-----END/.exec(pem) ?? []
  try {
    const { subjectName, extensions } = new Pkcs10CertificateRequest(Buffer.from(body, 'base64'))
    const subject = ['O', 'CN'].flatMap(field =>
      subjectName.getField(field).map(value => `${field}=${value}`),
    )
    const sans = extensions
      .filter(extension => extension instanceof SubjectAlternativeNameExtension)
      .flatMap(({ names }) => names.items.map(({ type, value }) => `${sanLabels[type] ?? type}:${value}`))
    return [...subject, ...sans]
  } catch {
    return []
  }
}
