import { X509Certificate } from 'node:crypto'
import type { FollowedKind } from '#main/cluster/live/index.ts'
import type { SeenCertificates } from '#main/platform/diagnostics/recorder.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import type { CertificatePlace, ControlPlane, OverviewSource } from '#shared/ipc/index.ts'
import { type KubeObject, type Resource, textAt } from '#shared/kube/index.ts'

/** Decodes a caBundle (base64 of PEM blocks); never throws. */
export type Decode = (caBundle: string) => CertificateBundle

/**
 * A bundle is valid until its last certificate expires, so only that one is kept. Null if none can be
 * decoded.
 */
interface BundleFact {
  /** The name of the object that contains the bundle. */
  readonly name: string
  readonly certificate: Omit<CertificatePlace, 'place' | 'ref' | 'name'> | null
}

/** Only the certificates that expire soonest are shown. */
const mostShown = 200

/** @returns null for an empty bundle */
function bundleFact(caBundle: string, name: string, decode: Decode): BundleFact | null {
  if (caBundle === '') return null
  const [longest] = [...decode(caBundle).certificates].sort((a, b) => b.notAfter - a.notAfter)
  if (longest === undefined) return { name, certificate: null }
  const { subject, issuer, notBefore, notAfter } = longest
  return { name, certificate: { subject, issuer, notBefore, notAfter } }
}

interface CertificateInputs {
  readonly services: FollowedKind<KubeObject>
  readonly conversions: FollowedKind<KubeObject>
  readonly decode: Decode
  readonly seen: SeenCertificates | null
}

export function certificateFacts({
  services,
  conversions,
  seen,
  decode,
}: CertificateInputs): ControlPlane['certificates'] {
  const sources = [services.source(), conversions.source()]
  const [serviceSource, conversionSource] = sources
  const bundlesAt = (
    { facts }: FollowedKind<KubeObject>,
    ...path: readonly string[]
  ): readonly BundleFact[] =>
    facts.flatMap(
      object => bundleFact(textAt(object, 'spec', ...path, 'caBundle'), object.metadata.name, decode) ?? [],
    )
  const bundles = [
    ...bundlesAt(services).flatMap(bundle => placed(bundle, 'apiService', serviceSource)),
    ...bundlesAt(conversions, 'conversion', 'webhook', 'clientConfig').flatMap(bundle =>
      placed(bundle, 'conversion', conversionSource),
    ),
  ]
  const items = [...connectionCertificates(seen), ...bundles.flatMap(({ item }) => item ?? [])]
  return {
    sources,
    items: items.sort((a, b) => a.notAfter - b.notAfter).slice(0, mostShown),
    undecodable: bundles.flatMap(({ name, item }) => (item === null ? [name] : [])),
    connection: connectionOf(seen),
  }
}

function placed(
  bundle: BundleFact,
  place: CertificatePlace['place'],
  source: OverviewSource | undefined,
): readonly { readonly name: string; readonly item: CertificatePlace | null }[] {
  const { name, certificate } = bundle
  return [
    {
      name,
      item: certificate && { place, name, ref: refOf(source?.resource ?? null, name), ...certificate },
    },
  ]
}

function refOf(resource: Resource | null, name: string): CertificatePlace['ref'] {
  return resource && { resource, namespace: '', name }
}

function connectionOf(seen: SeenCertificates | null): ControlPlane['certificates']['connection'] {
  if (seen === null || seen.how === 'plain') return 'plain'
  if (seen.server !== null) return ''
  return seen.how === 'notVerified' ? 'notVerified' : 'notYetSeen'
}

function connectionCertificates(seen: SeenCertificates | null): readonly CertificatePlace[] {
  if (seen === null) return []
  return [
    ...connectionCertificate(seen.server, 'server', 'Serving certificate of this connection'),
    ...connectionCertificate(seen.client, 'client', 'Client certificate of the user'),
  ]
}

function connectionCertificate(
  certificate: Uint8Array | string | null,
  place: CertificatePlace['place'],
  name: string,
): readonly CertificatePlace[] {
  const read = certificate === null ? null : readCertificate(certificate)
  return read === null ? [] : [{ place, ref: null, name, ...read }]
}

/** Parses the first certificate in PEM text or DER bytes. Returns null if it is invalid. */
export function readCertificate(
  certificate: Uint8Array | string,
): Omit<CertificatePlace, 'place' | 'ref' | 'name'> | null {
  try {
    const { subject, issuer, validFrom, validTo } = new X509Certificate(certificate)
    return {
      subject: oneLine(subject),
      issuer: oneLine(issuer),
      notBefore: Date.parse(validFrom) || 0,
      notAfter: Date.parse(validTo) || 0,
    }
  } catch {
    return null // Callers handle unreadable certificates.
  }
}

function oneLine(name: string | undefined): string {
  return (name ?? '').split('\n').reverse().join(', ')
}
