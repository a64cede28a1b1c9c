import type { ReactNode } from 'react'
import { DataTable } from './DataTable.tsx'
import styles from './DockTable.module.css'
import { ScrollRegion } from './ScrollRegion.tsx'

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
  const dataColumns = [...columns.map(title => ({ title })), actionsColumn]
  return (
    <ScrollRegion className="scroll-area small surface" aria-label={label}>
      <DataTable className={styles.table} caption={label} columns={dataColumns}>
        {children}
      </DataTable>
    </ScrollRegion>
  )
}
