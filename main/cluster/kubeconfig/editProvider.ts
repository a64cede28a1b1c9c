import {
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  parseDocument,
  type Scalar,
  type YAMLMap,
} from 'yaml'
import { replaceBareCr } from './decode.ts'

/**
 * Sets one field of a user's `auth-provider.config` in YAML or JSON text and leaves every other
 * character as it is. Returns the text unchanged if the field cannot be located.
 */
export function setProviderField(text: string, user: string, name: string, value: string): string {
  const document = parseDocument(replaceBareCr(text), { schema: 'failsafe', uniqueKeys: false })
  const getNode = (node: unknown, ...keys: readonly string[]): unknown =>
    keys.reduce((parent, key) => getChild(document, parent, key), node)
  const users = getNode(document.contents, 'users')
  const entry = isSeq(users) ? users.items.find(item => String(getNode(item, 'name')) === user) : undefined
  const config = getNode(entry, 'user', 'auth-provider', 'config')
  const existing = getNode(config, name)
  if (isScalar(existing)) return replaceScalar(text, existing, value)
  return isMap(config) ? insertField(text, config, name, value) : text
}

/** Follows aliases and merge keys, so that users who share a token through an anchor keep sharing it. */
function getChild(document: Document, parent: unknown, key: string): unknown {
  const resolve = (node: unknown): unknown => (isAlias(node) ? node.resolve(document) : node)
  const map = resolve(parent)
  if (!isMap(map)) return undefined
  const getOwn = (name: string): unknown =>
    resolve(map.items.findLast(pair => String(pair.key) === name)?.value)
  const merged = getOwn('<<')
  const bases = isSeq(merged) ? merged.items : [merged]
  return getOwn(key) ?? bases.map(base => getChild(document, base, key)).find(Boolean)
}

function replaceScalar(text: string, { range, type }: Scalar, value: string): string {
  const [start = 0, end = 0] = range ?? []
  // The range of a block scalar includes its final line break.
  const oldText = text.slice(start, end).trimEnd()
  // Scripts often extract tokens from a kubeconfig as text, so unquoted tokens stay unquoted.
  const isUnquoted = type === 'PLAIN' && oldText !== 'null' && /^[A-Za-z][\w.-]{5,}$/.test(value)
  const leadingSpace = oldText === '' && text[start - 1] === ':' ? ' ' : ''
  const trailingSpace = oldText === '' && text[start] === '#' ? ' ' : ''
  const newText = leadingSpace + (isUnquoted ? value : JSON.stringify(value)) + trailingSpace
  return text.slice(0, start) + newText + text.slice(start + oldText.length)
}

function insertField(text: string, map: YAMLMap, name: string, value: string): string {
  const firstKey = map.items[0]?.key
  if (!isScalar(firstKey) || !firstKey.range) return text
  const textBefore = text.slice(0, firstKey.range[0])
  const separator = /(?:\r\n?|\n)[ \t]*$/.exec(textBefore)?.[0] ?? ' '
  const field = map.flow ? `"${name}": ${JSON.stringify(value)},` : `${name}: ${JSON.stringify(value)}`
  return textBefore + field + separator + text.slice(textBefore.length)
}
