import type { SchemaSet } from '#shared/diff/index.ts'
import { type FieldSchema, schemaAt } from '#shared/manifest/schema.ts'
import { getLineContext, type LineContext, type Lines, parseLine } from './outline.ts'

export interface Suggestion {
  readonly label: string
  /** The text to insert. */
  readonly text: string
  readonly detail: string
  readonly info: string
  /** Higher ranks are listed first. */
  readonly rank: number
}

export interface Suggestions {
  /** The zero-based column where the completion starts. */
  readonly from: number
  readonly options: readonly Suggestion[]
}

export type SchemaLookup = (apiVersion: string, kind: string) => SchemaSet | null

/** Returns field name or value completions for a cursor position. */
export function getSuggestions(
  lines: Lines,
  lineNumber: number,
  column: number,
  getSchema: SchemaLookup,
): Suggestions | null {
  const textBeforeCursor = lines.line(lineNumber).slice(0, column)
  if (/(?:^|\s)#/.test(textBeforeCursor) || /[{[]/.test(textBeforeCursor)) return null
  const valueMatch = /^( *(?:- +)*)([^\s:#'"]+):\s+(["']?)([^\s"']*)$/.exec(textBeforeCursor)
  if (valueMatch !== null) {
    const [, prefix = '', key = '', quote = '', word = ''] = valueMatch
    const node = findSchemaNode(getLineContext(lines, lineNumber, prefix.length), getSchema, key)
    const options = node === null ? [] : suggestValues(node, quote !== '')
    return options.length === 0 ? null : { from: column - word.length, options }
  }
  const keyMatch = /^( *(?:- +)*)([\w./-]*)$/.exec(textBeforeCursor)
  if (keyMatch === null) return null
  const [, prefix = '', word = ''] = keyMatch
  const context = getLineContext(lines, lineNumber, prefix.length)
  return { from: column - word.length, options: suggestFields(context, prefix.length, getSchema) }
}

function suggestFields(context: LineContext, column: number, getSchema: SchemaLookup): readonly Suggestion[] {
  const { path, siblings } = context
  const node = findSchemaNode(context, getSchema)
  if (node === null)
    return path.length === 0 ? topLevelFields.filter(({ label }) => !siblings.includes(label)) : []
  return node.propertyNames
    .filter(name => !siblings.includes(name))
    .map(name => toFieldSuggestion(name, node, column))
}

/** Offered when no schema is available. */
const topLevelFields = ['apiVersion', 'kind', 'metadata', 'spec'].map(
  (label, index): Suggestion => ({ label, text: `${label}: `, detail: '', info: '', rank: 10 - index }),
)

function toFieldSuggestion(name: string, parent: FieldSchema, column: number): Suggestion {
  const node = parent.field(name)
  const isRequired = parent.required.includes(name)
  const type = node === null ? '' : formatType(node)
  const indent = ' '.repeat(column)
  const blockText = node?.type === 'array' ? `${name}:\n${indent}- ` : `${name}:\n${indent}  `
  const isBlock = node?.type === 'array' || (node?.type === 'object' && node.propertyNames.length > 0)
  return {
    label: name,
    text: isBlock ? blockText : `${name}: `,
    detail: isRequired ? `${type}, required` : type,
    info: node?.description.slice(0, maxInfoLength) ?? '',
    rank: isRequired ? 2 : name === 'status' ? -1 : 0,
  }
}

const maxInfoLength = 600

function suggestValues(node: FieldSchema, isQuoted: boolean): readonly Suggestion[] {
  const choices = node.enumValues ?? (node.type === 'boolean' ? [true, false] : [])
  return choices.map(choice => {
    const needsQuotes = typeof choice === 'string' && !/^[A-Za-z][\w./-]*$/.test(choice) && !isQuoted
    return {
      label: String(choice) || '""',
      text: needsQuotes ? JSON.stringify(choice) : String(choice),
      detail: choice === node.defaultValue ? 'default' : '',
      info: '',
      rank: choice === node.defaultValue ? 1 : 0,
    }
  })
}

function findSchemaNode(
  context: LineContext,
  getSchema: SchemaLookup,
  ...keys: string[]
): FieldSchema | null {
  const schema = getSchema(context.apiVersion, context.kind)
  const path = [...context.path, ...keys].map(segment => (segment === '[]' ? 0 : segment))
  return schema === null ? null : schemaAt(schema, path)
}

/** For example `list of string` or `integer (int32)`. */
export function formatType(node: FieldSchema): string {
  if (node.isIntOrString) return 'integer or string'
  if (node.type === 'array') {
    const item = node.item()
    return `list of ${item === null ? 'any' : formatType(item) || 'any'}`
  }
  return node.format === '' ? node.type : `${node.type} (${node.format})`
}

export interface FieldHint {
  /** The field path, such as `spec.replicas`. */
  readonly title: string
  readonly type: string
  readonly text: string
  /** The key's zero-based column range. */
  readonly from: number
  readonly to: number
}

/** Returns the schema documentation for the key at a position. */
export function getFieldHint(
  lines: Lines,
  lineNumber: number,
  column: number,
  getSchema: SchemaLookup,
): FieldHint | null {
  const parsed = parseLine(lines.line(lineNumber))
  if (parsed.key === null || column < parsed.column || column > parsed.column + parsed.key.length) return null
  const context = getLineContext(lines, lineNumber, parsed.column)
  const node = findSchemaNode(context, getSchema, parsed.key)
  if (node === null) return null
  const enumText = node.enumValues === null ? '' : `\nOne of: ${node.enumValues.map(String).join(', ')}`
  const defaultText = node.defaultValue === undefined ? '' : `\nDefault: ${JSON.stringify(node.defaultValue)}`
  return {
    title: [...context.path, parsed.key].join('.').replaceAll('.[]', '[]'),
    type: formatType(node),
    text: `${node.description}${enumText}${defaultText}`.trim(),
    from: parsed.column,
    to: parsed.column + parsed.key.length,
  }
}
