import { X509Certificate } from 'node:crypto'
import type { KindWatch } from '#main/cluster/live/index.ts'
import type { ConnectionCertificates } from '#main/platform/diagnostics/requestRecorder.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import type { ClusterCertificate, ControlPlane } from '#shared/ipc/index.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'

/** Decodes a caBundle (base64 of PEM blocks); never throws. */
export type BundleDecoder = (caBundle: string) => CertificateBundle

/** Only the certificates that expire soonest are shown. */
const maxCertificates = 200

interface CertificateInputs {
  readonly apiServices: KindWatch<KubeObject>
  readonly conversionCrds: KindWatch<KubeObject>
  readonly decode: BundleDecoder
  readonly connection: ConnectionCertificates | null
}

/** A bundle is valid until its last certificate expires. `item` is null if none can be decoded. */
function readBundles(
  watch: KindWatch<KubeObject>,
  location: 'apiService' | 'conversion',
  decode: BundleDecoder,
) {
  const { resource } = watch.getStatus()
  const path = location === 'conversion' ? ['conversion', 'webhook', 'clientConfig'] : []
  return watch.summaries.flatMap(
    ({ metadata: { name }, spec }): { name: string; item: ClusterCertificate | null }[] => {
      const caBundle = textAt(spec, ...path, 'caBundle')
      if (caBundle === '') return []
      const [latest] = decode(caBundle).certificates.toSorted((a, b) => b.notAfter - a.notAfter)
      if (latest === undefined) return [{ name, item: null }]
      const { subject, issuer, notBefore, notAfter } = latest
      const ref = resource && { resource, namespace: '', name }
      return [{ name, item: { location, name, ref, subject, issuer, notBefore, notAfter } }]
    },
  )
}

export function summarizeCertificates(inputs: CertificateInputs): ControlPlane['certificates'] {
  const { apiServices, conversionCrds, connection, decode } = inputs
  const sources = [apiServices.getStatus(), conversionCrds.getStatus()]
  const bundles = [
    ...readBundles(apiServices, 'apiService', decode),
    ...readBundles(conversionCrds, 'conversion', decode),
  ]
  const items = [
    ...toCertificateItems(connection?.server ?? null, 'server', 'Serving certificate of this connection'),
    ...toCertificateItems(connection?.client ?? null, 'client', 'Client certificate of the user'),
    ...bundles.flatMap(({ item }) => item ?? []),
  ]
  return {
    sources,
    items: items.sort((a, b) => a.notAfter - b.notAfter).slice(0, maxCertificates),
    undecodable: bundles.flatMap(({ name, item }) => (item === null ? [name] : [])),
    connection: getNoCertificateReason(connection),
  }
}

/** Why the serving certificate is unknown (`plain` means plain HTTP), or an empty string if it is known. */
function getNoCertificateReason(
  connection: ConnectionCertificates | null,
): ControlPlane['certificates']['connection'] {
  if (connection === null || connection.verification === 'plain') return 'plain'
  if (connection.server !== null) return ''
  return connection.verification === 'notVerified' ? 'notVerified' : 'pending'
}

function toCertificateItems(
  certificate: Uint8Array | string | null,
  location: ClusterCertificate['location'],
  name: string,
): readonly ClusterCertificate[] {
  const parsed = certificate === null ? null : readCertificate(certificate)
  return parsed === null ? [] : [{ location, ref: null, name, ...parsed }]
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
