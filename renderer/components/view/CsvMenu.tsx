import type { ReactNode } from 'react'
import { SaveMenu } from '#renderer/components/panels/SaveMenu.tsx'
import { engine } from '#renderer/platform/bridge/index.ts'
import { csvTable, type TextTable } from '#shared/printing/csv.ts'

type CsvMenuProps = Readonly<{ name: string; getTable: () => TextTable }>

/** Saves a view's table as `<name>.csv`. */
export function CsvMenu({ name, getTable }: CsvMenuProps): ReactNode {
  const save = (folder: string) =>
    engine.call('report.save', { folder, name: `${name}.csv`, text: csvTable(getTable()) })
  return <SaveMenu label={`Save ${name}`} formats={[{ label: 'CSV…', title: `Save ${name} as CSV`, save }]} />
}
