import { quoteGo } from '#shared/text/index.ts'
import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { EntriesMap, StringList } from '../values/containers.ts'
import { CelError, OpaqueValue, type Result } from '../values/value.ts'
import { oneTraversalCost, unitCost } from './costs.ts'
import { globalFunction, memberFunction } from './define.ts'
import {
  escapedPath,
  formatUrl,
  fromByteString,
  parseUrl,
  toByteString,
  UrlParseError,
  type UrlParts,
  unescapeUrl,
} from './urlParse.ts'

const urlType = types.struct('kubernetes.URL')
const { string } = types

class UrlValue extends OpaqueValue {
  readonly type = urlType
  readonly parts: UrlParts
  /** The raw text after `#`, or empty. */
  readonly fragment: string

  constructor(parts: UrlParts, fragment: string) {
    super()
    this.parts = parts
    this.fragment = fragment
  }

  equals(other: OpaqueValue): boolean {
    return other instanceof UrlValue && this.toString() === other.toString()
  }

  override toString(): string {
    const fragment = this.fragment === '' ? '' : `#${this.fragment}`
    return fromByteString(formatUrl(this.parts) + fragment)
  }
}

/** Returns the parse error message, or null. */
function catchParseError(parse: () => unknown, input: string): string | null {
  try {
    parse()
    return null
  } catch (error) {
    if (error instanceof UrlParseError) return `parse ${quoteGo(input)}: ${error.message}`
    throw error
  }
}

/** The API server parses the text first as a request URI, where `#` is not special, then as a URL. */
function toUrl(text: string): Result {
  const bytes = toByteString(text)
  const hashIndex = bytes.indexOf('#')
  const withoutFragment = hashIndex < 0 ? bytes : bytes.slice(0, hashIndex)
  const fragment = hashIndex < 0 ? '' : bytes.slice(hashIndex + 1)
  const error =
    catchParseError(() => parseUrl(bytes, true), text) ??
    catchParseError(() => parseUrl(withoutFragment, false), fromByteString(withoutFragment)) ??
    catchParseError(() => unescapeUrl(fragment, 'fragment'), text)
  return error === null
    ? new UrlValue(parseUrl(withoutFragment, false), fragment)
    : new CelError(`URL parse error during conversion from string: ${error}`)
}

function splitHost(host: string): { readonly name: string; readonly port: string } {
  const colon = host.lastIndexOf(':')
  const hasPort = colon >= 0 && /^:[0-9]*$/.test(host.slice(colon))
  const name = hasPort ? host.slice(0, colon) : host
  const isIpv6 = name.startsWith('[') && name.endsWith(']')
  return { name: isIpv6 ? name.slice(1, -1) : name, port: hasPort ? host.slice(colon + 1) : '' }
}

/** Go's limit on query parameters. */
const maxParameters = 10_000

function getQuery({ parts: { rawQuery } }: UrlValue): Result {
  const parameters = new Map<string, string[]>()
  const pairs = rawQuery.split('&')
  if (pairs.length <= maxParameters)
    for (const pair of pairs) {
      if (pair === '' || pair.includes(';')) continue
      const index = pair.indexOf('=')
      const decoded = decodePair(index < 0 ? [pair, ''] : [pair.slice(0, index), pair.slice(index + 1)])
      if (decoded === null) continue
      const [key, value] = decoded
      const values = parameters.get(key)
      if (values === undefined) parameters.set(key, [value])
      else values.push(value)
    }
  return EntriesMap.of([...parameters].map(([key, values]) => [key, new StringList(values)] as const))
}

/** Returns null for an invalid escape, as Go skips such pairs. */
function decodePair(pair: readonly [string, string]): readonly [string, string] | null {
  try {
    return [fromByteString(unescapeUrl(pair[0], 'query')), fromByteString(unescapeUrl(pair[1], 'query'))]
  } catch (error) {
    if (error instanceof UrlParseError) return null
    throw error
  }
}

const defineGetter = (name: string, read: (url: UrlValue) => string): FunctionDefinition =>
  memberFunction(name, [urlType], string, (url: UrlValue) => fromByteString(read(url)), unitCost)

export const urlFunctions: readonly FunctionDefinition[] = [
  globalFunction('url', [string], urlType, toUrl, oneTraversalCost),
  globalFunction('isURL', [string], types.bool, (text: string) => getRequestUriError(text) === null),
  defineGetter('getScheme', ({ parts }) => parts.scheme),
  defineGetter('getHost', ({ parts }) => parts.host),
  defineGetter('getHostname', ({ parts }) => splitHost(parts.host).name),
  defineGetter('getPort', ({ parts }) => splitHost(parts.host).port),
  defineGetter('getEscapedPath', ({ parts }) => escapedPath(parts)),
  memberFunction('getQuery', [urlType], types.map(string, types.list(string)), getQuery, unitCost),
]

/** Validates text for `format.uri`. Returns null if it is valid. */
export const getRequestUriError = (text: string): string | null =>
  catchParseError(() => parseUrl(toByteString(text), true), text)
