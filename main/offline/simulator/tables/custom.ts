import { at, listAt } from '#shared/kube/index.ts'
import { createPrinter, type PrintedColumn } from '#shared/printing/printer.ts'
import { toInteger, toText } from './cells.ts'
import { ageCell } from './duration.ts'
import type { Cell, Printer } from './print.ts'

/** A `metav1.TableColumnDefinition`. */
export interface ColumnDefinition extends PrintedColumn {
  readonly format: string
}

interface CustomTable {
  readonly columns: readonly ColumnDefinition[]
  readonly print: Printer
}

const ageColumn = { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' }

/** Builds the table for a CRD version. Defaults to an Age column if it has no printer columns. */
export function buildCustomTable(version: unknown, nameColumn: ColumnDefinition): CustomTable {
  const declared = listAt(version, 'additionalPrinterColumns')
  const definitions = declared.length === 0 ? [ageColumn] : declared
  const columns = definitions.map(definition => ({
    ...toColumnDefinition(definition),
    jsonPath: toText(at(definition, 'jsonPath')),
  }))
  const printer = createPrinter(columns)
  return {
    columns: [nameColumn, ...definitions.map(toColumnDefinition)],
    print: (object, now) =>
      printer
        .cells(object)
        .slice(1)
        .map((cell, index) =>
          columns[index]?.type === 'date' && cell !== null ? ageCell(cell, now) : (cell as Cell),
        ),
  }
}

function toColumnDefinition(definition: unknown): ColumnDefinition {
  const path = toText(at(definition, 'jsonPath')).replace(/^\.+/, '')
  return {
    name: toText(at(definition, 'name')),
    type: toText(at(definition, 'type')),
    format: toText(at(definition, 'format')),
    description: toText(
      at(definition, 'description'),
      `Custom resource definition column (in JSONPath format): .${path}`,
    ),
    priority: toInteger(at(definition, 'priority')),
  }
}
