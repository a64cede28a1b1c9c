import type { Certificate } from '#shared/admission/model/certificates.ts'
import type { ServingFault } from './types.ts'

/** @param isTrusted Whether the certificate chains to a CA in the bundle. */
export function servingFaults(
  certificate: Certificate,
  serverName: string,
  isTrusted: boolean,
): readonly ServingFault[] {
  const faults: ServingFault[] = []
  if (!isTrusted)
    faults.push({
      type: 'untrusted',
      text: `${certificate.subject || 'The certificate'} was issued by ${certificate.issuer || 'an unnamed issuer'}, which is not in the CA bundle.`,
    })
  if (!certificate.names.some(name => isNameFor(name, serverName)))
    faults.push({
      type: 'name',
      text: `The API server calls ${serverName}, but the certificate is valid for ${certificate.names.slice(0, 6).join(', ') || 'no DNS names'}.`,
    })
  return faults
}

/** TLS hostname matching: case-insensitive, and a leading `*` matches exactly one label. */
export function isNameFor(pattern: string, name: string): boolean {
  const [left, right] = [pattern.toLowerCase(), name.toLowerCase()]
  if (left === right) return true
  return left.startsWith('*.') && right.includes('.') && left.slice(1) === right.slice(right.indexOf('.'))
}
