import type { ReactNode } from 'react'
import { DataTable } from './DataTable.tsx'
import styles from './DockTable.module.css'

export interface DockTableProps {
  /** The accessible name of the region and the table. */
  readonly label: string
  /** Column headers. An Actions column is appended automatically. */
  readonly columns: readonly string[]
  /** One `tbody` per item, containing its main row and any detail rows. */
  readonly children: ReactNode
}

const actionsColumn = { title: <span className="visually-hidden">Actions</span> }

/** A small table of running tasks for the dock. */
export function DockTable({ label, columns, children }: DockTableProps) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
    <section className="scroll-area small surface" aria-label={label} tabIndex={0}>
      <DataTable
        className={styles.table}
        caption={label}
        columns={[...columns.map(title => ({ title })), actionsColumn]}
      >
        {children}
      </DataTable>
    </section>
  )
}
