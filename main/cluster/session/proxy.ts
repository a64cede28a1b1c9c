import { BlockList, isIP } from 'node:net'
import type { Environment } from './command.ts'

/**
 * Selects a proxy from the environment as Go and kubectl do, or returns ''. Loopback addresses are never
 * proxied.
 */
export function proxyFromEnvironment(server: string, env: Environment): string {
  const url = new URL(server)
  const name = url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY'
  const proxy = (env[name] || env[name.toLowerCase()] || '').trim()
  if (proxy === '' || isExcluded(url, env.NO_PROXY || env.no_proxy || '')) return ''
  const address = proxy.includes('://') ? proxy : `http://${proxy}`
  return URL.canParse(address) ? address : ''
}

function isExcluded(url: URL, noProxy: string): boolean {
  const host = url.hostname.replace(/^\[|\]$/g, '').toLowerCase()
  if (host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'))) return true
  const port = url.port || (url.protocol === 'https:' ? '443' : '80')
  return noProxy
    .split(',')
    .map(entry => entry.trim().toLowerCase())
    .filter(entry => entry !== '')
    .some(entry => matchesNoProxyEntry(entry, host, port))
}

/** Matches a NO_PROXY entry: `*`, a domain, an IP address or a CIDR range, with an optional port. */
function matchesNoProxyEntry(entry: string, host: string, port: string): boolean {
  if (entry === '*') return true
  if (entry.includes('/')) return isInCidr(entry, host)
  const [, entryHost = entry, entryPort = ''] =
    isIP(entry) === 6 ? [] : (/^\[?(.*?)\]?(?::(\d+))?$/.exec(entry) ?? [])
  if (entryPort !== '' && entryPort !== port) return false
  if (isIP(entryHost) !== 0 || isIP(host) !== 0) return entryHost === host
  const domain = entryHost.replace(/^\*?\./, '')
  return host.endsWith(`.${domain}`) || (host === domain && domain === entryHost)
}

function isInCidr(range: string, host: string): boolean {
  const [address = '', bits] = range.split('/')
  const type = isIP(host) === 6 ? 'ipv6' : 'ipv4'
  if (isIP(host) === 0 || isIP(host) !== isIP(address)) return false
  const prefixLength = Number(bits)
  if (!Number.isInteger(prefixLength) || prefixLength < 0 || prefixLength > (type === 'ipv6' ? 128 : 32))
    return false
  const list = new BlockList()
  list.addSubnet(address, prefixLength, type)
  return list.check(host, type)
}
