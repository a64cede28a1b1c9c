import path from 'node:path'
import { at, listAt } from '#shared/kube/index.ts'
import { parseYamlBoolean, scalarText } from './scalars.ts'
import type { ResolvedContext, TlsMaterial } from './types.ts'

/** A kubeconfig `clusters` entry, with paths resolved relative to its file. */
export interface Cluster extends Pick<ResolvedContext, 'server' | 'tls' | 'proxyUrl' | 'disableCompression'> {
  /** The extension that is passed to exec plugins. */
  readonly execConfig: unknown
  /** Why the cluster is unusable, such as "has no server URL". Empty if it is valid. */
  readonly error: string
}

export function readCluster(fields: unknown, folder: string): Cluster {
  const ca = readTlsMaterial(fields, 'certificate-authority', folder)
  const insecure = parseYamlBoolean(at(fields, 'insecure-skip-tls-verify'))
  const rawServer = scalarText(at(fields, 'server'))
  const { server, error } = parseServerUrl(rawServer, insecure || ca !== null)
  const proxyUrl = scalarText(at(fields, 'proxy-url'))
  return {
    server,
    tls: {
      insecure,
      serverName: scalarText(at(fields, 'tls-server-name')),
      ...(ca && { ca }),
    },
    proxyUrl,
    disableCompression: parseYamlBoolean(at(fields, 'disable-compression')),
    execConfig: findExecExtension(fields),
    error: error || validateTls(insecure, ca) || validateProxyUrl(proxyUrl),
  }
}

/** Reads `<name>-data` (base64) or else `<name>` (a path relative to `folder`), as Kubernetes does. */
export function readTlsMaterial(fields: unknown, name: string, folder: string): TlsMaterial | null {
  const encoded = scalarText(at(fields, `${name}-data`))
  if (encoded !== '') return { type: 'data', base64: encoded }
  const rawPath = scalarText(at(fields, name))
  if (rawPath === '') return null
  return { type: 'file', path: path.resolve(folder, rawPath), rawPath }
}

/** Like client-go, accepts `host:port` and defaults to https if TLS options are set. */
function parseServerUrl(
  rawServer: string,
  hasTlsOptions: boolean,
): { readonly server: string; readonly error: string } {
  if (rawServer === '') return { server: '', error: 'has no server URL' }
  const address = /^[a-z][a-z0-9+.-]*:\/\//i.test(rawServer)
    ? rawServer
    : `${hasTlsOptions ? 'https' : 'http'}://${rawServer}`
  if (!URL.canParse(address)) return { server: rawServer, error: `has an invalid server URL: ${rawServer}` }
  const url = new URL(address)
  if (url.protocol !== 'https:' && url.protocol !== 'http:') {
    return { server: rawServer, error: `has a server URL that is not http or https: ${rawServer}` }
  }
  return { server: `${url.origin}${url.pathname}`.replace(/\/+$/, ''), error: '' }
}

function validateTls(insecure: boolean, ca: TlsMaterial | null): string {
  if (!insecure || ca === null) return ''
  return 'sets both insecure-skip-tls-verify and a CA certificate. Remove one of them'
}

function validateProxyUrl(proxyUrl: string): string {
  if (proxyUrl === '') return ''
  const scheme = URL.canParse(proxyUrl) ? new URL(proxyUrl).protocol : ''
  if (['http:', 'https:', 'socks5:', 'socks5h:'].includes(scheme)) return ''
  return 'has a proxy-url that is not an http, https or socks5 URL'
}

function findExecExtension(fields: unknown): unknown {
  const extension = listAt(fields, 'extensions').find(
    item => scalarText(at(item, 'name')) === 'client.authentication.k8s.io/exec',
  )
  return at(extension, 'extension')
}
