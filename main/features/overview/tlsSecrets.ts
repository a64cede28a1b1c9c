import type { ApiClient } from '#main/cluster/api/index.ts'
import type { CertificatePlace, TlsSecretCertificates } from '#shared/ipc/index.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { readCertificate } from './certificates.ts'

const resource = { group: '', version: 'v1', resource: 'secrets' }
const type = 'kubernetes.io/tls'
/** A page of Secrets is a few hundred kilobytes at most. */
const pageSize = 100
const mostSecrets = 5000
const mostNamed = 50

/**
 * Lists the certificates in TLS Secrets. Reads only `tls.crt`, and keeps only names and dates.
 * @throws AppError if the Secrets cannot be listed
 */
export async function tlsSecrets(api: ApiClient, signal: AbortSignal): Promise<TlsSecretCertificates> {
  const items: CertificatePlace[] = []
  const undecodable: string[] = []
  let read = 0
  let token = ''
  do {
    const page = await api.list(resource, {
      fieldSelector: `type=${type}`,
      limit: pageSize,
      continue: token,
      signal,
    })
    for (const object of page.items) {
      if (textAt(object, 'type') !== type) continue
      read++
      const place = placeOf(object)
      if (place === null) undecodable.push(`${textAt(object, 'metadata', 'namespace')}/${nameOf(object)}`)
      else items.push(place)
    }
    token = page.continue
  } while (token !== '' && read < mostSecrets)
  items.sort((a, b) => a.notAfter - b.notAfter)
  return { items, read, undecodable: undecodable.slice(0, mostNamed), isComplete: token === '' }
}

function placeOf(object: KubeObject): CertificatePlace | null {
  const certificate = readCertificate(Buffer.from(textAt(object, 'data', 'tls.crt'), 'base64'))
  if (certificate === null) return null
  const name = nameOf(object)
  const ref = { resource, namespace: textAt(object, 'metadata', 'namespace'), name }
  return { place: 'tlsSecret', ref, name, ...certificate }
}

function nameOf(object: KubeObject): string {
  return textAt(object, 'metadata', 'name')
}
