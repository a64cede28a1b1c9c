import { isMapping } from '#shared/kube/index.ts'
import { needsQuotes, yamlKey, yamlScalar } from './yamlScalar.ts'

/** A path as a linked list from leaf to root, cheap enough to store for every line. */
export interface LinePath {
  readonly parent: LinePath | null
  readonly element: string | number
}

export interface YamlLine {
  readonly text: string
  /** The field or item that begins on this line, or that this line continues. Null at the root. */
  readonly path: LinePath | null
}

const leadingFields = ['apiVersion', 'kind', 'metadata']
/** YAML requires the `? key` form for longer keys. */
export const maxImplicitKeyLength = 1024
const trailingFields = ['status']

export function definedKeys(value: Readonly<Record<string, unknown>>): string[] {
  return Object.keys(value).filter(name => value[name] !== undefined)
}

/**
 * Sorts field names like kubectl, for stable output. At the root, `apiVersion`, `kind` and `metadata` come
 * first and `status` last. Mutates `names`.
 */
export function sortFieldNames(names: string[], isRoot: boolean): readonly string[] {
  names.sort()
  if (!isRoot) return names
  const middle = names.filter(name => !leadingFields.includes(name) && !trailingFields.includes(name))
  return [
    ...leadingFields.filter(name => names.includes(name)),
    ...middle,
    ...trailingFields.filter(name => names.includes(name)),
  ]
}

/** Serializes a value as YAML with a trailing newline. */
export function printYaml(value: unknown): string {
  return `${yamlLines(value)
    .map(line => line.text)
    .join('\n')}\n`
}

export function yamlLines(value: unknown): readonly YamlLine[] {
  const lines: YamlLine[] = []
  if (isMapping(value) && Object.keys(value).length > 0) writeFields(value, '', '', null, lines, true)
  else if (Array.isArray(value) && value.length > 0) writeItems(value, '', '', null, lines)
  else writeScalar(value, '', '', null, lines)
  return lines
}

/** Appends a field. The first line starts with `prefix`, the rest with `indent`. */
export function writeField(
  name: string,
  value: unknown,
  prefix: string,
  indent: string,
  path: LinePath,
  lines: YamlLine[],
): void {
  const key = yamlKey(name)
  const isExplicit = key.length > maxImplicitKeyLength
  if (isExplicit) lines.push({ text: `${prefix}? ${key}`, path })
  const label = isExplicit ? `${indent}:` : `${prefix}${key}:`
  if (isMapping(value) && hasFields(value)) {
    lines.push({ text: label, path })
    writeFields(value, `${indent}  `, `${indent}  `, path, lines, false)
  } else if (Array.isArray(value) && value.length > 0) {
    lines.push({ text: label, path })
    writeItems(value, indent, indent, path, lines)
  } else writeScalar(value, `${label} `, indent, path, lines)
}

/** Appends the lines of one list item, `- ` included. */
export function writeItem(
  value: unknown,
  prefix: string,
  indent: string,
  path: LinePath,
  lines: YamlLine[],
): void {
  const inner = `${indent}  `
  if (isMapping(value) && hasFields(value)) writeFields(value, `${prefix}- `, inner, path, lines, false)
  else if (Array.isArray(value) && value.length > 0) writeItems(value, `${prefix}- `, inner, path, lines)
  else writeScalar(value, `${prefix}- `, indent, path, lines)
}

function hasFields(value: Readonly<Record<string, unknown>>): boolean {
  return Object.values(value).some(field => field !== undefined)
}

function writeFields(
  value: Readonly<Record<string, unknown>>,
  prefix: string,
  indent: string,
  parent: LinePath | null,
  lines: YamlLine[],
  isRoot: boolean,
): void {
  let nextPrefix = prefix
  for (const name of sortFieldNames(definedKeys(value), isRoot)) {
    writeField(name, value[name], nextPrefix, indent, { parent, element: name }, lines)
    nextPrefix = indent
  }
}

function writeItems(
  list: readonly unknown[],
  prefix: string,
  indent: string,
  parent: LinePath | null,
  lines: YamlLine[],
): void {
  let nextPrefix = prefix
  for (const [index, item] of list.entries()) {
    writeItem(item, nextPrefix, indent, { parent, element: index }, lines)
    nextPrefix = indent
  }
}

function writeScalar(
  value: unknown,
  prefix: string,
  indent: string,
  path: LinePath | null,
  lines: YamlLine[],
): void {
  const block = typeof value === 'string' ? toLiteralBlock(value) : null
  if (block === null) {
    lines.push({ text: `${prefix}${yamlScalar(value)}`, path })
    return
  }
  lines.push({ text: `${prefix}${block.header}`, path })
  for (const text of block.lines) lines.push({ text: text === '' ? '' : `${indent}  ${text}`, path })
}

/**
 * Formats a multiline string as a literal block. Returns null if only quoting preserves it, e.g. with
 * carriage returns, leading whitespace or control characters.
 */
function toLiteralBlock(text: string): { readonly header: string; readonly lines: readonly string[] } | null {
  if (!text.includes('\n') || /^[\s]/.test(text) || needsQuotes(text, true)) return null
  const body = text.replace(/(?<!\n)\n+$/, '')
  const trailingNewlines = text.length - body.length
  const lines = body.split('\n')
  if (lines.some(line => /^\s+$/.test(line))) return null
  if (trailingNewlines === 0) return { header: '|-', lines }
  if (trailingNewlines === 1) return { header: '|', lines }
  return { header: '|+', lines: [...lines, ...Array.from({ length: trailingNewlines - 1 }, () => '')] }
}
