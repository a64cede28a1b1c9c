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
  readonly onOpen: () => void
}

export function ContextCell({ entry, row, column, onOpen }: ContextCellProps) {
  if (column.type === 'name') return <NameCell entry={entry} onOpen={onOpen} />
  const cell = column.type === 'cell' ? row.cells[column.index] : null
  switch (column.name) {
    case 'Action':
      // Enter opens the row, so the button is not a tab stop.
      return (
        <button
          type="button"
          className={styles.open}
          aria-label="Open context"
          tabIndex={-1}
          onClick={onOpen}
        >
          Open
        </button>
      )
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

function NameCell({ entry, onOpen }: Pick<ContextCellProps, 'entry' | 'onOpen'>) {
  return (
    <>
      <span className="context-dot" data-context-color={entry.color} />
      {/* biome-ignore lint/a11y: a shortcut for the mouse; Enter and the Open button do the same */}
      <span className={styles.name} title={entry.name} onClick={onOpen}>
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
