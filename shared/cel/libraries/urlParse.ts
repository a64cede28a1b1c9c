import { parseAddress } from '#shared/ip/address.ts'
import { quoteGo } from '#shared/text/index.ts'

/** A URL parsed like Go's `net/url`. Strings contain one character per UTF-8 byte. */
export interface UrlParts {
  readonly scheme: string
  readonly opaque: string
  /** Escaped userinfo, or null. */
  readonly user: string | null
  readonly host: string
  readonly path: string
  /** The original path, if it differs from the default escaping. */
  readonly rawPath: string
  readonly forceQuery: boolean
  readonly rawQuery: string
  readonly omitHost: boolean
}

/** The message matches Go's. */
export class UrlParseError extends Error {}

export function toByteString(text: string): string {
  return Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join('')
}

export function fromByteString(bytes: string): string {
  return new TextDecoder().decode(Uint8Array.from(bytes, byte => byte.charCodeAt(0)))
}

type UrlComponent = 'path' | 'host' | 'zone' | 'user' | 'query' | 'fragment'

/** Characters that need no escaping, besides letters, digits and `-_.~`. */
const unescapedCharacters: Readonly<Record<UrlComponent, string>> = {
  path: '$&+,/:;=@',
  host: '!"$&\'()*+,:;<=>[]',
  zone: '!"$&\'()*+,:;<=>[]',
  user: '$&+,;=',
  query: '',
  fragment: '!$&()*+,/:;=?@',
}

const isSafeByte = (byte: string, component: UrlComponent): boolean =>
  /[A-Za-z0-9\-_.~]/.test(byte) || unescapedCharacters[component].includes(byte)

export function escapeUrl(text: string, component: UrlComponent): string {
  return text.replace(/[\s\S]/g, byte =>
    isSafeByte(byte, component) ? byte : `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  )
}

const badEscape = (text: string): UrlParseError =>
  new UrlParseError(`invalid URL escape ${quoteGo(fromByteString(text))}`)

/** @throws UrlParseError for invalid escapes and disallowed characters. */
export function unescapeUrl(text: string, component: UrlComponent): string {
  let result = ''
  for (let index = 0; index < text.length; index++) {
    const byte = text.charAt(index)
    if (byte === '%') {
      const raw = text.slice(index, index + 3)
      if (!/^%[0-9a-fA-F]{2}$/.test(raw)) throw badEscape(raw)
      const code = Number.parseInt(raw.slice(1), 16)
      // A host may escape only non-ASCII bytes and `%25`. A zone may escape more.
      if (component === 'host' && code < 0x80 && raw !== '%25') throw badEscape(raw)
      const decoded = String.fromCharCode(code)
      if (component === 'zone' && raw !== '%25' && decoded !== ' ' && !isSafeByte(decoded, 'host'))
        throw badEscape(raw)
      result += decoded
      index += 2
    } else if (
      (component === 'host' || component === 'zone') &&
      byte.charCodeAt(0) < 0x80 &&
      !isSafeByte(byte, component)
    )
      throw new UrlParseError(`invalid character ${quoteGo(byte)} in host name`)
    else result += byte === '+' && component === 'query' ? ' ' : byte
  }
  return result
}

/**
 * @param isRequest Requires an absolute URL or path, as in an HTTP request.
 * @throws UrlParseError
 */
export function parseUrl(text: string, isRequest: boolean): UrlParts {
  if (/[\x00-\x1f\x7f]/.test(text)) throw new UrlParseError('net/url: invalid control character in URL')
  if (text === '' && isRequest) throw new UrlParseError('empty url')
  if (text === '*') return { ...emptyUrl, path: '*' }
  if (text.startsWith(':')) throw new UrlParseError('missing protocol scheme')
  const scheme = /^([A-Za-z][A-Za-z0-9+.-]*):/.exec(text)?.[1] ?? ''
  const afterScheme = scheme === '' ? text : text.slice(scheme.length + 1)
  const forceQuery = afterScheme.indexOf('?') === afterScheme.length - 1 && afterScheme !== ''
  const queryStart = afterScheme.indexOf('?')
  const rest = queryStart < 0 ? afterScheme : afterScheme.slice(0, queryStart)
  const base = {
    ...emptyUrl,
    scheme: scheme.toLowerCase(),
    forceQuery,
    rawQuery: queryStart < 0 ? '' : afterScheme.slice(queryStart + 1),
  }
  if (!rest.startsWith('/')) {
    if (scheme !== '') return { ...base, opaque: rest }
    if (isRequest) throw new UrlParseError('invalid URI for request')
    if (rest.split('/', 1)[0]?.includes(':') === true)
      throw new UrlParseError('first path segment in URL cannot contain colon')
  }
  return { ...base, ...parseAuthorityAndPath(base.scheme, rest, isRequest) }
}

const emptyUrl: UrlParts = {
  scheme: '',
  opaque: '',
  user: null,
  host: '',
  path: '',
  rawPath: '',
  forceQuery: false,
  rawQuery: '',
  omitHost: false,
}

function parseAuthorityAndPath(scheme: string, rest: string, isRequest: boolean): Partial<UrlParts> {
  const hasAuthority = rest.startsWith('//') && (scheme !== '' || (!isRequest && !rest.startsWith('///')))
  if (!hasAuthority) return { ...parsePath(rest), omitHost: scheme !== '' && rest.startsWith('/') }
  const slash = rest.indexOf('/', 2)
  const authority = slash < 0 ? rest.slice(2) : rest.slice(2, slash)
  const atSign = authority.lastIndexOf('@')
  const host = parseHost(scheme, authority.slice(atSign + 1))
  const user = atSign < 0 ? null : parseUser(authority.slice(0, atSign))
  return { user, host, ...parsePath(slash < 0 ? '' : rest.slice(slash)) }
}

function parsePath(raw: string): { readonly path: string; readonly rawPath: string } {
  const path = unescapeUrl(raw, 'path')
  return { path, rawPath: escapeUrl(path, 'path') === raw ? '' : raw }
}

function parseUser(raw: string): string {
  if (!/^[A-Za-z0-9\-._:~!$&'()*+,;=%@]*$/.test(raw)) throw new UrlParseError('net/url: invalid userinfo')
  const colon = raw.indexOf(':')
  const normalize = (part: string): string => escapeUrl(unescapeUrl(part, 'user'), 'user')
  return colon < 0 ? normalize(raw) : `${normalize(raw.slice(0, colon))}:${normalize(raw.slice(colon + 1))}`
}

const isOptionalPort = (text: string): boolean => /^(?::[0-9]*)?$/.test(text)

const badPort = (port: string): UrlParseError =>
  new UrlParseError(`invalid port ${quoteGo(fromByteString(port))} after host`)

function parseHost(scheme: string, host: string): string {
  const bracket = host.lastIndexOf('[')
  if (bracket > 0) throw new UrlParseError('invalid IP-literal')
  if (bracket === 0) return parseIpv6Host(host)
  const colon = host.indexOf(':')
  if (colon >= 0) {
    // A second colon is an error only for http and https.
    const isHttp = scheme === 'http' || scheme === 'https'
    const port = host.slice(isHttp ? colon : host.lastIndexOf(':'))
    if (!isOptionalPort(port)) throw badPort(port)
  }
  return unescapeUrl(host, 'host')
}

/** Parses an IPv6 literal host, `[address]:port`. */
function parseIpv6Host(host: string): string {
  const end = host.lastIndexOf(']')
  if (end < 0) throw new UrlParseError("missing ']' in host")
  const port = host.slice(end + 1)
  if (!isOptionalPort(port)) throw badPort(port)
  const raw = host.slice(1, end)
  const zoneStart = raw.indexOf('%25')
  const name =
    zoneStart < 0
      ? unescapeUrl(raw, 'host')
      : unescapeUrl(raw.slice(0, zoneStart), 'host') + unescapeUrl(raw.slice(zoneStart), 'zone')
  const address = parseAddress(name)
  if (typeof address === 'string') throw new UrlParseError(`invalid host: ${address}`)
  if (address.bytes.length === 4) throw new UrlParseError('invalid IP-literal')
  return `[${name}]${port}`
}

/** Uses the original path if it is validly encoded. */
export function escapedPath({ path, rawPath }: UrlParts): string {
  if (rawPath !== '' && [...rawPath].every(byte => isSafeByte(byte, 'path') || "!'()*[]%".includes(byte)))
    return rawPath
  return path === '*' ? '*' : escapeUrl(path, 'path')
}

export function formatUrl(url: UrlParts): string {
  const scheme = url.scheme === '' ? '' : `${url.scheme}:`
  const query = url.forceQuery || url.rawQuery !== '' ? `?${url.rawQuery}` : ''
  if (url.opaque !== '') return scheme + url.opaque + query
  const path = escapedPath(url)
  return scheme + formatAuthority(url) + path + query
}

function formatAuthority({ scheme, host, user, path, omitHost }: UrlParts): string {
  if (scheme === '' && host === '' && user === null) return ''
  if (omitHost && host === '' && user === null) return ''
  const slashes = host !== '' || path !== '' || user !== null ? '//' : ''
  return `${slashes}${user === null ? '' : `${user}@`}${escapeUrl(host, 'host')}`
}
