import { type ApiClient, listObjectPages } from '#main/cluster/api/index.ts'
import type { ClusterCertificate, TlsSecretCertificates } from '#shared/ipc/index.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { readCertificate } from './certificates.ts'

const resource = { group: '', version: 'v1', resource: 'secrets' }
const tlsType = 'kubernetes.io/tls'
/** Small, because each page contains whole Secrets. */
const pageSize = 100
const maxSecrets = 5000
const maxUndecodableNames = 50

/**
 * Lists the certificates in TLS Secrets. Fetches whole Secrets, including private keys, but decodes only
 * `tls.crt` and keeps only names and dates.
 * @throws AppError if the Secrets cannot be listed
 */
export async function listTlsCertificates(
  api: ApiClient,
  signal: AbortSignal,
): Promise<TlsSecretCertificates> {
  const items: ClusterCertificate[] = []
  const undecodable: string[] = []
  let secretCount = 0
  let isComplete = false
  const options = { fieldSelector: `type=${tlsType}`, limit: pageSize, signal }
  for await (const page of listObjectPages(api, resource, options)) {
    for (const object of page.items) {
      if (textAt(object, 'type') !== tlsType) continue
      secretCount++
      const entry = toCertificateEntry(object)
      if (entry === null)
        undecodable.push(`${textAt(object, 'metadata', 'namespace')}/${object.metadata.name}`)
      else items.push(entry)
    }
    isComplete = page.continue === ''
    if (secretCount >= maxSecrets) break
  }
  items.sort((a, b) => a.notAfter - b.notAfter)
  return {
    items,
    secretCount,
    undecodable: undecodable.slice(0, maxUndecodableNames),
    isComplete,
  }
}

function toCertificateEntry(object: KubeObject): ClusterCertificate | null {
  const certificate = readCertificate(Buffer.from(textAt(object, 'data', 'tls.crt'), 'base64'))
  if (certificate === null) return null
  const name = object.metadata.name
  const ref = { resource, namespace: textAt(object, 'metadata', 'namespace'), name }
  return { location: 'tlsSecret', ref, name, ...certificate }
}
