import { type ReactNode, useState } from 'react'
import { filteredRows, type LocalRow, LocalTable } from '#renderer/components/table/index.ts'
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
  readonly detail: (key: string | null) => ReactNode
}

/** A table of differences, with the selected row's comparison below it. */
export function RowsAndDetail(props: RowsAndDetailProps) {
  const { label, context, columns, rows, filter, detail } = props
  const [chosen, setChosen] = useState<string | null>(null)
  return (
    <SplitPane
      direction="rows"
      label="Resize comparison pane"
      share={60}
      first={
        <LocalTable
          label={label}
          context={context}
          columns={columns}
          rows={filteredRows(rows, filter)}
          firstSort={{ column: 'State', descending: false }}
          onOpen={row => setChosen(row.key)}
          onActive={row => setChosen(row?.key ?? null)}
        />
      }
      second={detail(chosen)}
    />
  )
}
