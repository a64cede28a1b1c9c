import path from 'node:path'
import { at, listOf } from '#shared/kube/index.ts'
import { flagOf, scalarText } from './scalars.ts'
import type { Material, TlsTarget } from './types.ts'

/** A kubeconfig `clusters` entry, with paths resolved relative to its file. */
export interface Cluster {
  readonly server: string
  readonly tls: TlsTarget
  readonly proxyUrl: string
  readonly disableCompression: boolean
  /** The extension that is passed to exec plugins. */
  readonly execConfig: unknown
  /** Why the cluster is unusable, such as "has no server URL". Empty if it is valid. */
  readonly fault: string
}

export function readCluster(fields: unknown, folder: string): Cluster {
  const authority = materialOf(fields, 'certificate-authority', folder)
  const insecure = flagOf(at(fields, 'insecure-skip-tls-verify'))
  const written = scalarText(at(fields, 'server'))
  const { server, fault } = readServer(written, insecure || authority !== null)
  const proxyUrl = scalarText(at(fields, 'proxy-url'))
  return {
    server,
    tls: {
      insecure,
      serverName: scalarText(at(fields, 'tls-server-name')),
      ...(authority && { authority }),
    },
    proxyUrl,
    disableCompression: flagOf(at(fields, 'disable-compression')),
    execConfig: execExtension(fields),
    fault: fault || tlsFault(insecure, authority) || proxyFault(proxyUrl),
  }
}

/** Reads `<name>-data` (base64) or else `<name>` (a path relative to `folder`), as Kubernetes does. */
export function materialOf(fields: unknown, name: string, folder: string): Material | null {
  const encoded = scalarText(at(fields, `${name}-data`))
  if (encoded !== '') return { type: 'data', base64: encoded }
  const written = scalarText(at(fields, name))
  if (written === '') return null
  return { type: 'file', path: path.resolve(folder, written), written }
}

/** Like client-go, accepts `host:port` and defaults to https if TLS options are set. */
function readServer(written: string, hasTls: boolean): { readonly server: string; readonly fault: string } {
  if (written === '') return { server: '', fault: 'has no server URL' }
  const address = /^[a-z][a-z0-9+.-]*:\/\//i.test(written)
    ? written
    : `${hasTls ? 'https' : 'http'}://${written}`
  if (!URL.canParse(address)) return { server: written, fault: `has an invalid server URL: ${written}` }
  const url = new URL(address)
  if (url.protocol !== 'https:' && url.protocol !== 'http:') {
    return { server: written, fault: `has a server URL that is not http or https: ${written}` }
  }
  return { server: `${url.origin}${url.pathname}`.replace(/\/+$/, ''), fault: '' }
}

function tlsFault(insecure: boolean, authority: Material | null): string {
  if (!insecure || authority === null) return ''
  return 'sets both insecure-skip-tls-verify and a CA certificate. Remove one of them'
}

function proxyFault(proxyUrl: string): string {
  if (proxyUrl === '') return ''
  const scheme = URL.canParse(proxyUrl) ? new URL(proxyUrl).protocol : ''
  if (['http:', 'https:', 'socks5:', 'socks5h:'].includes(scheme)) return ''
  return 'has a proxy-url that is not an http, https or socks5 URL'
}

function execExtension(fields: unknown): unknown {
  const extension = listOf(at(fields, 'extensions')).find(
    item => scalarText(at(item, 'name')) === 'client.authentication.k8s.io/exec',
  )
  return at(extension, 'extension')
}
