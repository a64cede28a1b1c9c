import { formatGoValue, toGoJson } from '#shared/apiserver/go/index.ts'
import { printYaml } from '#shared/diff/index.ts'
import { formatAge, ownValue, withoutManagedFields } from '#shared/kube/index.ts'
import { findAll } from '#shared/printing/jsonPath.ts'
import { evaluateTemplate } from '#shared/printing/template.ts'
import { alignColumns } from './columns.ts'
import type { CustomColumn } from './output.ts'
import type { Row } from './rows.ts'
import type { GetOptions, GetTarget } from './target.ts'
import { oneLine } from './terminal.ts'

/** The header and the text of one cell. */
type Cell = readonly [string, string]

/** Formats the output of `get`. Remembers header and column widths, so that a watch can append rows. */
export class RowPrinter {
  readonly #options: GetOptions
  readonly #showKind: boolean
  readonly #showContext: boolean
  #tableKey = ''
  #widths: number[] = []
  #hasPrinted = false

  constructor(targets: readonly GetTarget[], options: GetOptions) {
    this.#options = options
    this.#showKind = options.showKind === true || new Set(targets.map(typeName)).size > 1
    this.#showContext = new Set(targets.map(({ entry }) => entry.id)).size > 1
  }

  /** @param asList wraps the objects in a List, for formats that print documents */
  format(rows: readonly Row[], asList: boolean): string {
    const { output } = this.#options
    switch (output.format) {
      case 'name':
        return rows.map(row => `${typeName(row.target)}/${oneLine(row.name)}\n`).join('')
      case 'table':
      case 'wide':
        return this.#formatServerTables(rows)
      case 'custom-columns':
        return this.#formatTable(
          'custom',
          output.columns.map(({ header }) => header),
          rows.map(row => output.columns.map(column => formatCustomCell(column, row))),
        )
      default: {
        const items = rows.map(row => this.#toPrintable(row))
        const list = { apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } }
        return (asList ? [list] : items).map(document => this.#formatDocument(document)).join('')
      }
    }
  }

  #toPrintable({ object }: Row): unknown {
    if (object === null || this.#options.showManagedFields || 'template' in this.#options.output)
      return object
    return withoutManagedFields(object)
  }

  #formatDocument(document: unknown): string {
    const { output } = this.#options
    if ('template' in output) {
      const format = output.format === 'jsonpath' ? formatTemplateValues : formatJson
      return evaluateTemplate(output.template, document).map(format).join('')
    }
    if (output.format === 'json') return formatJson(document)
    const separator = this.#hasPrinted ? '---\n' : ''
    this.#hasPrinted = true
    return separator + printYaml(document)
  }

  /** One table for each resource type. Contexts share a table when their columns are the same. */
  #formatServerTables(rows: readonly Row[]): string {
    const tables = new Map<string, { readonly header: readonly string[]; readonly lines: string[][] }>()
    let previous: Row | undefined
    let lines: string[][] = []
    for (const row of rows) {
      const cells = this.#getCells(row)
      if (row.columns !== previous?.columns || row.target !== previous.target) {
        const header = cells.map(([name]) => name.toUpperCase())
        const key = `${typeName(row.target)} ${header}`
        lines = tables.get(key)?.lines ?? []
        tables.set(key, { header, lines })
      }
      previous = row
      const texts = cells.map(([, text]) => text)
      lines.push(row.isDeleted ? [...texts, '(deleted)'] : texts)
    }
    return [...tables].map(([key, table]) => this.#formatTable(key, table.header, table.lines)).join('')
  }

  #formatTable(key: string, header: readonly string[], rows: readonly (readonly string[])[]): string {
    const isNewTable = key !== this.#tableKey
    const hasHeader = isNewTable && this.#options.headers
    const separator = hasHeader && this.#tableKey !== '' ? '\n' : ''
    if (isNewTable) this.#widths = []
    this.#tableKey = key
    const [first, ...others] = hasHeader ? [header, ...rows] : rows
    return first === undefined ? '' : `${separator}${alignColumns(first, others, this.#widths).join('\n')}\n`
  }

  #getCells(row: Row): readonly Cell[] {
    const { output, allNamespaces, namespace, labelColumns = [], showLabels } = this.#options
    const labels = row.object?.metadata.labels ?? {}
    const cells: Cell[] = []
    if (this.#showContext) cells.push(['Context', row.target.entry.name])
    if (row.target.resource.namespaced && (allNamespaces || new Set(namespace).size > 1))
      cells.push(['Namespace', row.namespace])
    for (const [index, { name, priority }] of row.columns.entries()) {
      const prefix = this.#showKind && name === 'Name' ? `${typeName(row.target)}/` : ''
      if (priority === 0 || output.format === 'wide')
        cells.push([name, prefix + formatServerCell(row, index)])
    }
    for (const key of labelColumns) cells.push([key.replace(/^.*\//, ''), ownValue(labels, key) ?? ''])
    if (showLabels) cells.push(['Labels', formatLabels(labels)])
    return cells
  }
}

/** For example `pod` or `deployment.apps`. */
function typeName({ resource: { kind, group } }: GetTarget): string {
  return group === '' ? kind.toLowerCase() : `${kind.toLowerCase()}.${group}`
}

function formatLabels(labels: Readonly<Record<string, string>>): string {
  const keys = Object.keys(labels).sort()
  return keys.map(key => `${key}=${labels[key]}`).join(',') || '<none>'
}

function formatServerCell({ cells, columns, created }: Row, index: number): string {
  const value = cells[index] ?? ''
  // If the server did not return a Table, the Age column contains a raw timestamp.
  const isAge = columns[index]?.name === 'Age'
  if (isAge && typeof value === 'string' && value.includes('T') && Date.parse(value) === created)
    return formatAge(Date.now() - created)
  return formatGoValue(value).replace(/[\f\n\r].*/s, '...')
}

function formatCustomCell({ path }: CustomColumn, { object }: Row): string {
  const values = findAll(path, object)
  return values.length === 0 ? '<none>' : values.map(value => formatGoValue(value)).join(',')
}

function formatTemplateValues(values: readonly unknown[]): string {
  return values.map(value => (typeof value === 'object' ? toGoJson(value) : formatGoValue(value))).join(' ')
}

function formatJson(value: unknown): string {
  return `${JSON.stringify(value, null, 4)}\n`
}
