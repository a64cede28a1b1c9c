import type { Certificate } from '#shared/admission/model/certificates.ts'
import type { ServingCertificateError } from './types.ts'

/** @param isTrusted Whether the certificate chains to a CA in the bundle. */
export function checkServingCertificate(
  certificate: Certificate,
  serverName: string,
  isTrusted: boolean,
): readonly ServingCertificateError[] {
  const errors: ServingCertificateError[] = []
  if (!isTrusted)
    errors.push({
      type: 'untrusted',
      text: `${certificate.subject || 'The certificate'} was issued by ${certificate.issuer || 'an unnamed issuer'}, which is not in the CA bundle.`,
    })
  if (!certificate.names.some(name => matchesHostname(name, serverName)))
    errors.push({
      type: 'name',
      text: `The API server calls ${serverName}, but the certificate is valid for ${certificate.names.slice(0, 6).join(', ') || 'no DNS names'}.`,
    })
  return errors
}

/** TLS hostname matching: case-insensitive, and a leading `*` matches exactly one label. */
export function matchesHostname(pattern: string, hostname: string): boolean {
  const [glob, host] = [pattern.toLowerCase(), hostname.toLowerCase()]
  if (glob === host) return true
  return glob.startsWith('*.') && host.includes('.') && glob.slice(1) === host.slice(host.indexOf('.'))
}
