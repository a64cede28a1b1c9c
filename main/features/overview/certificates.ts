import { X509Certificate } from 'node:crypto'
import type { KindWatch } from '#main/cluster/live/index.ts'
import type { ConnectionCertificates } from '#main/platform/diagnostics/recorder.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import type { ClusterCertificate, ControlPlane, OverviewSource } from '#shared/ipc/index.ts'
import { type KubeObject, type Resource, textAt } from '#shared/kube/index.ts'

/** Decodes a caBundle (base64 of PEM blocks); never throws. */
export type BundleDecoder = (caBundle: string) => CertificateBundle

/**
 * A bundle is valid until its last certificate expires, so only that one is kept. Null if none can be
 * decoded.
 */
interface BundleSummary {
  /** The name of the object that contains the bundle. */
  readonly name: string
  readonly certificate: Omit<ClusterCertificate, 'location' | 'ref' | 'name'> | null
}

/** Only the certificates that expire soonest are shown. */
const maxCertificates = 200

/** @returns null for an empty bundle */
function summarizeBundle(caBundle: string, name: string, decode: BundleDecoder): BundleSummary | null {
  if (caBundle === '') return null
  const [lastToExpire] = [...decode(caBundle).certificates].sort((a, b) => b.notAfter - a.notAfter)
  if (lastToExpire === undefined) return { name, certificate: null }
  const { subject, issuer, notBefore, notAfter } = lastToExpire
  return { name, certificate: { subject, issuer, notBefore, notAfter } }
}

interface CertificateInputs {
  readonly services: KindWatch<KubeObject>
  readonly conversions: KindWatch<KubeObject>
  readonly decode: BundleDecoder
  readonly observed: ConnectionCertificates | null
}

export function summarizeCertificates({
  services,
  conversions,
  observed,
  decode,
}: CertificateInputs): ControlPlane['certificates'] {
  const sources = [services.source(), conversions.source()]
  const [serviceSource, conversionSource] = sources
  const bundlesAt = (
    { facts }: KindWatch<KubeObject>,
    ...path: readonly string[]
  ): readonly BundleSummary[] =>
    facts.flatMap(
      object =>
        summarizeBundle(textAt(object, 'spec', ...path, 'caBundle'), object.metadata.name, decode) ?? [],
    )
  const bundles = [
    ...bundlesAt(services).flatMap(bundle => toEntry(bundle, 'apiService', serviceSource)),
    ...bundlesAt(conversions, 'conversion', 'webhook', 'clientConfig').flatMap(bundle =>
      toEntry(bundle, 'conversion', conversionSource),
    ),
  ]
  const items = [...connectionCertificates(observed), ...bundles.flatMap(({ item }) => item ?? [])]
  return {
    sources,
    items: items.sort((a, b) => a.notAfter - b.notAfter).slice(0, maxCertificates),
    undecodable: bundles.flatMap(({ name, item }) => (item === null ? [name] : [])),
    connection: getConnectionStatus(observed),
  }
}

function toEntry(
  bundle: BundleSummary,
  usage: ClusterCertificate['location'],
  source: OverviewSource | undefined,
): readonly { readonly name: string; readonly item: ClusterCertificate | null }[] {
  const { name, certificate } = bundle
  return [
    {
      name,
      item: certificate && {
        location: usage,
        name,
        ref: refOf(source?.resource ?? null, name),
        ...certificate,
      },
    },
  ]
}

function refOf(resource: Resource | null, name: string): ClusterCertificate['ref'] {
  return resource && { resource, namespace: '', name }
}

function getConnectionStatus(
  observed: ConnectionCertificates | null,
): ControlPlane['certificates']['connection'] {
  if (observed === null || observed.verification === 'plain') return 'plain'
  if (observed.server !== null) return ''
  return observed.verification === 'notVerified' ? 'notVerified' : 'notYetSeen'
}

function connectionCertificates(observed: ConnectionCertificates | null): readonly ClusterCertificate[] {
  if (observed === null) return []
  return [
    ...connectionCertificate(observed.server, 'server', 'Serving certificate of this connection'),
    ...connectionCertificate(observed.client, 'client', 'Client certificate of the user'),
  ]
}

function connectionCertificate(
  certificate: Uint8Array | string | null,
  usage: ClusterCertificate['location'],
  name: string,
): readonly ClusterCertificate[] {
  const parsed = certificate === null ? null : readCertificate(certificate)
  return parsed === null ? [] : [{ location: usage, ref: null, name, ...parsed }]
}

/** Parses the first certificate in PEM text or DER bytes. Returns null if it is invalid. */
export function readCertificate(
  certificate: Uint8Array | string,
): Omit<ClusterCertificate, 'location' | 'ref' | 'name'> | null {
  try {
    const { subject, issuer, validFrom, validTo } = new X509Certificate(certificate)
    return {
      subject: formatDistinguishedName(subject),
      issuer: formatDistinguishedName(issuer),
      notBefore: Date.parse(validFrom) || 0,
      notAfter: Date.parse(validTo) || 0,
    }
  } catch {
    return null // Callers handle unreadable certificates.
  }
}

function formatDistinguishedName(name: string | undefined): string {
  return (name ?? '').split('\n').reverse().join(', ')
}
