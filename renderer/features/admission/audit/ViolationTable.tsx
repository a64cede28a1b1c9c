import { type ReactNode, useMemo, useState } from 'react'
import { resolveViolationRef, ViolationLine } from '#renderer/components/problems/ViolationLine.tsx'
import { VirtualTable } from '#renderer/components/table/index.ts'
import { ScrollRegion, useMinWidth } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useDiscovery } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { Row, Violation, ViolationQuery, ViolationsView } from '#shared/ipc/index.ts'
import styles from './Audit.module.css'
import {
  draftColumns,
  groupColumns,
  toNarrowColumns,
  toTableSnapshot,
  violationColumns,
} from './violationRows.ts'

export interface ViolationTableProps extends ContextProps {
  readonly view: ViolationsView
  /** The query that produced `view`. */
  readonly query: ViolationQuery
  readonly isDraft: boolean
  readonly onChange: (patch: Partial<ViolationQuery>) => void
}

const sortByResult = { column: 'Result', descending: false }
const sortByDraft = { column: 'Draft', descending: false }
const sortByCount = { column: 'Violations', descending: true }

export const getDefaultSort = (isDraft: boolean): NonNullable<ViolationQuery['sort']> =>
  isDraft ? sortByDraft : sortByResult

/** Shows the visible rows and the full message of the active row. */
export function ViolationTable({ context, view, query, isDraft, onChange }: ViolationTableProps): ReactNode {
  const discovery = useDiscovery(context)
  const snapshot = useMemo(() => toTableSnapshot(context, view), [context, view])
  const isNarrow = !useMinWidth(1200) || isDraft
  const allColumns = isDraft ? draftColumns : violationColumns
  const columns = useMemo(() => (isNarrow ? toNarrowColumns(allColumns) : allColumns), [isNarrow, allColumns])
  const [active, setActive] = useState<Violation | undefined>()
  const groupBy = query.group === undefined ? query.groupBy : undefined
  const findViolation = (row: Row | undefined): Violation | undefined =>
    view.rows[snapshot.rows.findIndex(candidate => candidate?.key === row?.key)]
  const open = (row: Row): void => {
    const violation = findViolation(row)
    const ref = violation && resolveViolationRef(discovery, violation.object)
    if (groupBy !== undefined) onChange({ group: row.key, sort: undefined })
    else if (ref) navigate(urlFor.object(context, ref))
  }
  return (
    <>
      <VirtualTable
        snapshot={snapshot}
        label="Violations"
        columns={groupBy !== undefined ? groupColumns[groupBy] : columns}
        sort={query.sort ?? (groupBy === undefined ? getDefaultSort(isDraft) : sortByCount)}
        setWindow={onChange}
        onSort={sort => onChange({ sort })}
        onOpen={open}
        onCursorChange={({ row }) => setActive(findViolation(row))}
      />
      {active !== undefined && (
        <ScrollRegion className={styles.active} aria-label="Selected result">
          <ViolationLine context={context} violation={active} />
        </ScrollRegion>
      )}
    </>
  )
}
