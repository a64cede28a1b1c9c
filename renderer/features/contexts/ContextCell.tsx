import { CellContent, type DisplayColumn } from '#renderer/components/table/index.ts'
import { Chip, Icon } from '#renderer/components/ui/index.ts'
import { useSession } from '#renderer/platform/live/index.ts'
import type { ContextEntry, Row } from '#shared/ipc/index.ts'
import styles from './Contexts.module.css'
import { getStatusChips, truncatePath } from './rows.ts'

export interface ContextCellProps {
  readonly entry: ContextEntry
  readonly row: Row
  readonly column: DisplayColumn
}

export function ContextCell({ entry, row, column }: ContextCellProps) {
  if (column.type === 'name') return <NameCell entry={entry} />
  const cell = column.type === 'cell' ? row.cells[column.index] : null
  switch (column.name) {
    case 'File':
      return <span title={entry.source}>{truncatePath(String(cell))}</span>
    case 'Read-only':
      return entry.isReadOnly ? <Lock /> : null
    case 'Status':
      return <StatusCell entry={entry} />
    default:
      return <CellContent cell={cell} />
  }
}

function NameCell({ entry }: { readonly entry: ContextEntry }) {
  return (
    <>
      <span className="context-dot" data-context-color={entry.color} />
      <span className="medium" title={entry.name}>
        {entry.label}
      </span>
    </>
  )
}

function StatusCell({ entry }: { readonly entry: ContextEntry }) {
  return getStatusChips(entry, useSession(entry.id) ?? undefined).map(({ text, tone, tooltip }) => (
    <Chip key={text} tone={tone} title={tooltip ?? text}>
      {text}
    </Chip>
  ))
}

function Lock() {
  return (
    <span className={styles.lock} title="Writes to this context are blocked">
      <Icon name="lock" /> read-only
    </span>
  )
}
