import { type ReactNode, useMemo, useState } from 'react'
import { ViolationLine, violationRef } from '#renderer/components/problems/ViolationLine.tsx'
import { VirtualTable } from '#renderer/components/table/index.ts'
import { useIsWider } from '#renderer/components/ui/index.ts'
import { useDiscovery, useSettings } from '#renderer/platform/live/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import type { Row, Violation, ViolationQuery, ViolationsView } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './Audit.module.css'
import { draftColumns, groupColumns, narrowed, snapshotOf, violationColumns } from './violationRows.ts'

interface ViolationTableProps {
  readonly context: ContextId
  readonly view: ViolationsView
  /** The query that produced `view`. */
  readonly query: ViolationQuery
  readonly isDraft: boolean
  readonly onChange: (part: Partial<ViolationQuery>) => void
}

const ignore = (): void => undefined
const noName = (): string => ''
const noColour = (): number => 0
const byResult = { column: 'Result', descending: false }
const byChange = { column: 'Draft', descending: false }
const byCount = { column: 'Violations', descending: true }

export const firstSort = (isDraft: boolean): NonNullable<ViolationQuery['sort']> =>
  isDraft ? byChange : byResult

/** Shows the visible rows and the full message of the active row. */
export function ViolationTable({ context, view, query, isDraft, onChange }: ViolationTableProps): ReactNode {
  const discovery = useDiscovery(context)
  const rowHeight = useSettings()?.density === 'comfortable' ? 32 : 26
  const snapshot = useMemo(() => snapshotOf(context, view), [context, view])
  const isNarrow = !useIsWider(1200) || isDraft
  const all = isDraft ? draftColumns : violationColumns
  const columns = useMemo(() => (isNarrow ? narrowed(all) : all), [isNarrow, all])
  const [active, setActive] = useState<Violation | undefined>()
  const groupBy = query.group === undefined ? query.groupBy : undefined
  const violationOf = (row: Row | undefined): Violation | undefined =>
    view.rows[snapshot.rows.findIndex(each => each?.key === row?.key)]
  const open = (row: Row): void => {
    const violation = violationOf(row)
    const ref = violation && violationRef(discovery, violation.object)
    if (groupBy !== undefined) onChange({ group: row.key, sort: undefined })
    else if (ref) navigate(addressOf.object(context, ref))
  }
  return (
    <>
      <VirtualTable
        {...{ snapshot, rowHeight }}
        label="Violations"
        columns={groupBy !== undefined ? groupColumns[groupBy] : columns}
        sort={query.sort ?? (groupBy === undefined ? firstSort(isDraft) : byCount)}
        setWindow={onChange}
        onSort={sort => onChange({ sort })}
        onOpen={open}
        onCursor={({ row }) => setActive(violationOf(row))}
        onKey={ignore}
        contextName={noName}
        contextColour={noColour}
      />
      {active !== undefined && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a long message scrolls
        <section className={styles.active} aria-label="Selected result" tabIndex={0}>
          <ViolationLine context={context} violation={active} />
        </section>
      )}
    </>
  )
}
