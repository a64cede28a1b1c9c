/** The fallback summary, which shows short fields as labeled rows and lists of objects as tables. */
import { type Fields, isMapping, type KubeObject, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { excerpt, pluralize } from '#shared/text/index.ts'
import {
  codePart,
  type Field,
  type FieldPart,
  formatFileMode,
  linkPart,
  type Summary,
  type SummaryTable,
  textPart,
} from './summaryFields.ts'

const maxFields = 40
const maxTables = 8
const maxColumns = 6
const maxDepth = 3
const maxTextLength = 200
const excludedFields: ReadonlySet<string> = new Set([
  'apiVersion',
  'kind',
  'metadata',
  'data',
  'binaryData',
  'stringData',
])
/** Columns that identify a row come first. */
const leadingColumns = ['name', 'kind', 'type', 'key']

export function summarizeGeneric(object: KubeObject): Summary {
  const { spec, status, ...others } = object
  const fields = [
    ...Object.entries(others).filter(([name]) => !excludedFields.has(name)),
    ...(isMapping(spec) ? Object.entries(spec) : [['spec', spec] as const]),
    ['status', status] as const,
  ].flatMap(([name, value]) => flattenFields(name, value, 1))
  const namespace = object.metadata.namespace ?? ''
  const shortFields: Field[] = []
  const tables: SummaryTable[] = []
  let omitted = 0
  for (const [path, value] of fields) {
    if (isObjectList(value) && tables.length < maxTables) tables.push(buildTable(path, value, namespace))
    else if (shortFields.length < maxFields)
      shortFields.push({ label: path, parts: toValueParts(path, value, namespace) })
    else omitted++
  }
  if (omitted > 0)
    shortFields.push({ label: '…', parts: [textPart(`${pluralize(omitted, 'more field')} in the YAML`)] })
  return { fields: shortFields, tables }
}

function flattenFields(path: string, value: unknown, depth: number): readonly (readonly [string, unknown])[] {
  if (value === null || value === undefined || isShownAsConditions(path, value)) return []
  if (!isMapping(value) || depth > maxDepth || isReference(value)) return [[path, value]]
  const entries = Object.entries(value)
  if (entries.length === 0) return path === 'status' ? [] : [[path, value]]
  return entries.flatMap(([name, field]) => flattenFields(`${path}.${name}`, field, depth + 1))
}

/** Matches the paths that `getConditions` reads. */
function isShownAsConditions(path: string, value: unknown): boolean {
  return Array.isArray(value) && /^status(\.[^.]+)?\.conditions$/.test(path)
}

function isObjectList(value: unknown): value is readonly Fields[] {
  return Array.isArray(value) && value.length > 0 && value.every(isMapping)
}

function isReference(value: Fields): boolean {
  const hasOnlyRefKeys = Object.keys(value).every(key =>
    /^(apiVersion|apiGroup|group|kind|namespace|name|uid)$/.test(key),
  )
  return hasOnlyRefKeys && textAt(value, 'kind') !== '' && textAt(value, 'name') !== ''
}

function buildTable(title: string, items: readonly Fields[], namespace: string): SummaryTable {
  const names = new Set(
    items.flatMap(item =>
      Object.keys(item).filter(name => !isShownAsConditions(`${title}.${name}`, item[name])),
    ),
  )
  const allColumns = [...new Set([...leadingColumns.filter(name => names.has(name)), ...names])]
  const columns = allColumns.slice(0, maxColumns)
  const extraColumns = allColumns.slice(maxColumns)
  const rows = items.map(item => {
    const cells = columns.map(name =>
      Object.hasOwn(item, name) ? toValueParts(name, item[name], namespace) : [],
    )
    const others = Object.entries(item).filter(([name]) => extraColumns.includes(name))
    return extraColumns.length === 0
      ? cells
      : [...cells, others.length === 0 ? [] : [codePart(formatInline(Object.fromEntries(others)))]]
  })
  return {
    title,
    columns: extraColumns.length === 0 ? columns : [...columns, 'Other fields'],
    rows: allColumns.length === 0 ? [] : rows,
  }
}

function toValueParts(path: string, value: unknown, namespace: string): readonly FieldPart[] {
  if (isMapping(value) && isReference(value)) {
    const group =
      textAt(value, 'group') ||
      textAt(value, 'apiGroup') ||
      parseApiVersion(textAt(value, 'apiVersion')).group
    const kind = textAt(value, 'kind')
    return [
      textPart(kind),
      linkPart({ group, kind }, textAt(value, 'namespace') || namespace, textAt(value, 'name')),
    ]
  }
  if (typeof value === 'number' && /(^|\.)(defaultMode|mode)$/.test(path))
    return [textPart(formatFileMode(value))]
  return [
    typeof value === 'string' || typeof value === 'object'
      ? codePart(formatInline(value))
      : textPart(String(value)),
  ]
}

/** Any value on one short line, in the style of YAML's flow notation. */
export function formatInline(value: unknown): string {
  const fullText = formatFlowStyle(value, 0)
  const hasBrackets = typeof value === 'object' && value !== null && fullText.length > 2
  return excerpt(hasBrackets ? fullText.slice(1, -1) : fullText, maxTextLength)
}

function formatFlowStyle(value: unknown, depth: number): string {
  if (typeof value !== 'object' || value === null)
    return value === '' ? '""' : excerpt(String(value), maxTextLength)
  if (depth > 2 * maxDepth) return '…'
  let body = ''
  for (const [name, field] of Object.entries(value)) {
    if (body.length > maxTextLength) break
    body += `${body && ', '}${Array.isArray(value) ? '' : `${name}: `}${formatFlowStyle(field, depth + 1)}`
  }
  return Array.isArray(value) ? `[${body}]` : `{${body}}`
}
