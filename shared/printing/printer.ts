import type { KubeObject } from '#shared/kube/index.ts'
import { findFirst, type JsonPath, parseJsonPath } from './jsonPath.ts'

/** `spec.versions[].additionalPrinterColumns[]` of a CustomResourceDefinition. */
export interface PrinterColumn {
  readonly name: string
  readonly type: string
  readonly jsonPath: string
  readonly description?: string
  readonly priority?: number
}

export interface PrintedColumn {
  readonly name: string
  readonly type: string
  readonly description: string
  readonly priority: number
}

export interface Printer {
  readonly columns: readonly PrintedColumn[]
  /** Returns one cell per column. `date` cells are raw timestamps. */
  cells(object: KubeObject): readonly unknown[]
}

const nameColumn: PrinterColumn = {
  name: 'Name',
  type: 'string',
  jsonPath: '.metadata.name',
  description: 'Name of the object, unique within its namespace and kind',
}
const ageColumn: PrinterColumn = {
  name: 'Age',
  type: 'date',
  jsonPath: '.metadata.creationTimestamp',
  description: 'Time since the object was created',
}

/** Prints Name and Age, as the API server does for kinds without printer columns. */
export function defaultPrinter(): Printer {
  return createPrinter([])
}

/**
 * Prints Name plus the given columns, or Age if there are none. Converts values like
 * apiextensions-apiserver's registry/customresource/tableconvertor.
 */
export function createPrinter(columns: readonly PrinterColumn[]): Printer {
  const allColumns = [nameColumn, ...(columns.length === 0 ? [ageColumn] : columns)]
  const paths = allColumns.map(column => parseJsonPath(column.jsonPath))
  return {
    columns: allColumns.map(({ name, type, description = '', priority = 0 }) => ({
      name,
      type,
      description,
      priority,
    })),
    cells: object =>
      allColumns.map((column, index) => computeCell(column.type, paths[index] ?? null, object)),
  }
}

function computeCell(type: string, path: JsonPath | null, object: KubeObject): unknown {
  const value = path === null ? undefined : findFirst(path, object)
  if (value === undefined || value === null) return null
  switch (type) {
    case 'integer':
      return typeof value === 'number' ? Math.trunc(value) : null
    case 'number':
      return typeof value === 'number' ? value : null
    case 'boolean':
      return typeof value === 'boolean' ? value : null
    case 'date':
      return typeof value === 'string' ? value : null
    default:
      return typeof value === 'object' ? JSON.stringify(value) : String(value)
  }
}
