import { type ReactNode, useState } from 'react'
import { filterRows, type LocalRow, LocalTable } from '#renderer/components/table/index.ts'
import { SplitPane } from '#renderer/components/ui/index.ts'
import type { Column } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export interface RowsAndDetailProps {
  readonly label: string
  readonly context: ContextId
  readonly columns: readonly Column[]
  readonly rows: readonly LocalRow[]
  readonly filter: string
  /** Renders the detail pane. `key` is null if no row is selected. */
  readonly renderDetail: (key: string | null) => ReactNode
}

/** A table of differences, with the selected row's comparison below it. */
export function RowsAndDetail({ rows, filter, renderDetail, ...table }: RowsAndDetailProps) {
  const [selectedKey, setSelectedKey] = useState<string | null>(null)
  return (
    <SplitPane
      direction="rows"
      label="Resize comparison pane"
      initialPercent={60}
      first={
        <LocalTable
          {...table}
          rows={filterRows(rows, filter)}
          initialSort={{ column: 'State', descending: false }}
          onOpen={row => setSelectedKey(row.key)}
          onActiveChange={row => setSelectedKey(row?.key ?? null)}
        />
      }
      second={renderDetail(selectedKey)}
    />
  )
}
