import type { SchemaField, SchemaFieldDetails } from '#shared/ipc/index.ts'
import { apiVersionOf, type GroupVersionKind } from '#shared/kube/index.ts'

export interface NestedField {
  readonly depth: number
  readonly field: SchemaField
}

const maxLineWidth = 96

/**
 * Formats a kind or field with its type, constraints, documentation and child fields.
 * @param nestedFields if set, all descendants are listed instead of the direct children
 */
export function formatSchema(
  kind: GroupVersionKind,
  { field, fields }: SchemaFieldDetails,
  nestedFields: readonly NestedField[] | null,
): string {
  const path = formatPath(field)
  const header = [
    `${kind.kind} in ${apiVersionOf(kind)}${path === '' ? '' : `, field ${path}`}`,
    ...[...describeAttributes(field)].map(line => `  ${line}`),
  ]
  const documentation = wrapText(field.documentation, '')
  return [
    header.join('\n'),
    ...(documentation === '' ? [] : [documentation]),
    ...(field.rules.length === 0 ? [] : [formatRules(field)]),
    ...(nestedFields === null
      ? formatFields(fields)
      : [`Fields\n${nestedFields.map(formatNestedField).join('\n')}`]),
  ].join('\n\n')
}

function formatPath({ path }: SchemaField): string {
  return path.join('.').replaceAll('.[]', '[]').replaceAll('.{}', '{}')
}

function* describeAttributes(field: SchemaField): Generator<string> {
  yield `type ${field.type}`
  if (field.isRequired) yield 'required'
  if (field.defaultValue !== '') yield `default ${field.defaultValue}`
  if (field.choices.length > 0)
    yield `one of ${field.choices.map(choice => JSON.stringify(choice)).join(', ')}`
  for (const constraint of field.constraints) yield constraint
  if (field.listKeys.length > 0) yield `list keys ${field.listKeys.join(', ')}`
  else if (field.listType !== '') yield `list type ${field.listType}`
  if (field.isRecursive) yield 'recursive'
}

function formatRules({ rules }: SchemaField): string {
  const lines = rules.map(({ rule, message }) => `  ${rule}${message === '' ? '' : `\n    ${message}`}`)
  return ['Rules', ...lines].join('\n')
}

function formatFields(fields: readonly SchemaField[]): readonly string[] {
  if (fields.length === 0) return []
  const entries = fields.map(field => {
    const flag = field.isRequired ? ', required' : ''
    const documentation = wrapText(field.documentation, '      ')
    return `  ${field.name} (${field.type}${flag})${documentation === '' ? '' : `\n${documentation}`}`
  })
  return [`Fields\n${entries.join('\n\n')}`]
}

function formatNestedField({ depth, field }: NestedField): string {
  const flags = `${field.isRequired ? ', required' : ''}${field.isRecursive ? ', recursive' : ''}`
  return `${'  '.repeat(depth + 1)}${field.name} (${field.type}${flags})`
}

/** Word-wraps text, preserving existing line breaks. */
function wrapText(text: string, indent: string): string {
  return text
    .split('\n')
    .map(line => {
      const lines: string[] = []
      let current = ''
      for (const word of line.split(/\s+/).filter(part => part !== '')) {
        if (current !== '' && indent.length + current.length + word.length + 1 > maxLineWidth) {
          lines.push(current)
          current = word
        } else current = current === '' ? word : `${current} ${word}`
      }
      return [...lines, current].map(part => (part === '' ? '' : `${indent}${part}`)).join('\n')
    })
    .join('\n')
    .trimEnd()
}
