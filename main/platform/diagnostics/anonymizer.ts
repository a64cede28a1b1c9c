import { createHmac, randomBytes } from 'node:crypto'
import { isIPv6 } from 'node:net'
import { homedir, hostname, userInfo } from 'node:os'
import { parseApiPath } from '#shared/kube/index.ts'

export type NameKind = 'context' | 'cluster' | 'server' | 'user' | 'namespace' | 'file' | 'machine' | 'group'

/** Generic names that need no anonymization. */
const genericNames = new Set([
  '',
  'default',
  'sample',
  'localhost',
  '127.0.0.1',
  '::1',
  'kube-system',
  'root',
])

/** Matches POSIX and Windows file paths, but not Kubernetes API paths. */
const pathPattern =
  /(?<![\w/:.])(?!\/(?:apis?|openapi|livez|readyz|healthz|version)\b)(?:\/[\w.@+-]+){2,}|\b[A-Za-z]:\\[^\s"']+/g

/** Fields with fixed values, which are kept even if a context happens to have the same name. */
const enumFields = new Set([
  'phase',
  'kind',
  'origin',
  'signIn',
  'from',
  'failure',
  'method',
  'theme',
  'density',
  'host',
  'level',
  'time',
])

/**
 * Replaces names with pseudonyms. The key is random for each bundle, so pseudonyms are consistent within a
 * bundle but cannot be guessed.
 */
export class Anonymizer {
  readonly #key = randomBytes(32)
  readonly #pseudonyms = new Map<string, string>()
  #pattern: RegExp | null = null

  constructor() {
    this.add('machine', hostname())
    this.add('user', accountName())
    this.add('file', homedir(), '~')
  }

  add(kind: NameKind, name: string, pseudonym?: string): void {
    if (genericNames.has(name) || name.length < 2 || this.#pseudonyms.has(name)) return
    this.#pseudonyms.set(name, pseudonym ?? `${kind}-${this.#hash(name)}`)
    this.#pattern = null
  }

  /** Replaces known names, file paths, namespaces, quoted strings and IP addresses. */
  anonymizeText(text: string): string {
    return text
      .replace(this.#namesPattern(), name => this.#pseudonyms.get(name) ?? name)
      .replace(/[\w:.]+(?:%[\w-]+)?/g, hideIPv6Address)
      .replace(pathPattern, '[path]')
      .replace(/\b(in namespace )(?!namespace-)[^\s,;:.]+/g, '$1[hidden]')
      .replace(/"(?!\[)[^"\\]{1,253}"/g, '"[hidden]"')
      .replace(/\b(?!127\.)(?:\d{1,3}\.){3}\d{1,3}\b/g, '[address]')
  }

  /** Anonymizes a JSON value recursively, including keys that look like context IDs or paths. */
  anonymizeJson(value: unknown): unknown {
    if (typeof value === 'string') return this.anonymizeText(value)
    if (Array.isArray(value)) return value.map(item => this.anonymizeJson(item))
    if (typeof value !== 'object' || value === null) return value
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [
        /[#/\\]/.test(key) ? this.anonymizeText(key) : key,
        enumFields.has(key) && typeof item === 'string' ? item : this.anonymizeJson(item),
      ]),
    )
  }

  /** Hides the namespace, object name and selectors in an API path. */
  anonymizePath(url: string): string {
    const queryIndex = url.indexOf('?')
    const path = queryIndex < 0 ? url : url.slice(0, queryIndex)
    const query =
      queryIndex < 0 ? '' : url.slice(queryIndex).replace(/((?:field|label)Selector=)[^&]+/g, '$1[hidden]')
    const parts = parseApiPath(path.split('/').filter(Boolean))
    if (parts === null) return `${path}${query}`
    const names = new Set([parts.namespace, parts.name].filter(name => name !== ''))
    const segments = path
      .split('/')
      .map((segment, index) => (index > 2 && names.has(segment) ? '[hidden]' : segment))
    return `${segments.join('/')}${query}`
  }

  #hash(name: string): string {
    return createHmac('sha256', this.#key).update(name).digest('hex').slice(0, 8)
  }

  /** Whole names only: `web` is not hidden inside `webhooks`. */
  #namesPattern(): RegExp {
    if (this.#pattern !== null) return this.#pattern
    const names = [...this.#pseudonyms.keys()].sort((a, b) => b.length - a.length)
    const escaped = names.map(name => name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
    this.#pattern = new RegExp(`(?<![\\w-])(?:${escaped.join('|') || '(?!)'})(?![\\w-])`, 'g')
    return this.#pattern
  }
}

/** The address can follow a label and precede a port or punctuation, as in `dial:fd00::1:6443.` */
function hideIPv6Address(word: string): string {
  if (!word.includes(':') || /^::1(:\d+)?[.:]?$/.test(word)) return word
  const hasAddress = [word, word.replace(/^[\w.]*:/, '')]
    .flatMap(text => [text, text.replace(/(:\d+)?(\.{0,3}|:)$/, ''), text.replace(/[.:]$/, '')])
    .some(isIPv6)
  return hasAddress ? '[address]' : word
}

function accountName(): string {
  try {
    return userInfo().username
  } catch {
    return '' // The user has no passwd entry.
  }
}
