import { useCallback, useMemo, useState } from 'react'
import {
  focusRows,
  type MenuAsked,
  type ShownColumn,
  type Sort,
  VirtualTable,
} from '#renderer/components/table/index.ts'
import { Button, EmptyState, PointMenu, SplitPane } from '#renderer/components/ui/index.ts'
import { actionOf } from '#renderer/platform/keys/keymap.ts'
import { useSessions, useSettings } from '#renderer/platform/live/index.ts'
import type { ContextEntry, ContextList, Row } from '#shared/ipc/index.ts'
import { ContextCell } from './ContextCell.tsx'
import { ContextDetails } from './ContextDetails.tsx'
import { ContextOptionsDialog } from './ContextOptions.tsx'
import styles from './Contexts.module.css'
import { type ContextActionSources, contextActions } from './contextActions.ts'
import type { PartProps } from './parts.ts'
import { contextColumns, contextRows, withOpenOnes } from './rows.ts'

const nothing = () => undefined

interface MenuPlace {
  readonly entry: ContextEntry
  readonly at: { readonly x: number; readonly y: number }
}

interface ContextTableProps extends PartProps {
  /** Called when a row is selected or the selection is cleared. */
  readonly onRow: (isThere: boolean) => void
}

/** The filtered table of contexts, with a details pane and a context menu. */
export function ContextTable({
  list,
  filter,
  onFilter,
  hasDetails,
  onDetails,
  onRow,
  opening,
}: ContextTableProps) {
  const sessions = useSessions()
  const rowHeight = useSettings()?.density === 'comfortable' ? 32 : 26
  const [sort, setSort] = useState<Sort>({ column: 'Name', descending: false })
  const [key, setKey] = useState<string>()
  const [menu, setMenu] = useState<MenuPlace | null>(null)
  const [configured, setConfigured] = useState<string | null>(null)
  const { snapshot, entries } = useRows(list, filter, sort)
  const renderCell = useCallback(
    (row: Row, column: ShownColumn) => cellOf(entries.get(row.key), row, column),
    [entries],
  )
  const sessionOf = (entry: ContextEntry | undefined) =>
    sessions?.find(session => session.context === entry?.id)
  const open = (row: Row) => {
    const entry = entries.get(row.key)
    if (entry !== undefined) opening.open(entry)
  }
  const showMenu = ({ row, at }: MenuAsked) => {
    const entry = entries.get(row.key)
    if (entry !== undefined) setMenu({ entry, at })
  }
  if (snapshot.matching === 0) return <NoContexts hasFilter={filter !== ''} onClear={() => onFilter('')} />
  const chosen = entries.get(key ?? '')
  const configuring = entries.get(configured ?? '')
  const configure = (entry: ContextEntry) => setConfigured(entry.id)
  return (
    <>
      <SplitPane
        direction="columns"
        label="Resize details pane"
        share={25}
        first={
          <div className={styles.table}>
            <VirtualTable
              label="Contexts"
              snapshot={snapshot}
              columns={contextColumns}
              sort={sort}
              rowHeight={rowHeight}
              setWindow={nothing}
              onSort={setSort}
              onOpen={open}
              onCursor={({ row }) => {
                setKey(row?.key)
                onRow(row !== undefined)
              }}
              onMenu={showMenu}
              onKey={event => {
                if (actionOf(event) !== 'details') return
                onDetails()
                event.preventDefault()
              }}
              contextName={row => row.name}
              contextColour={row => entries.get(row.key)?.colour ?? 0}
              renderCell={renderCell}
            />
          </div>
        }
        second={
          hasDetails ? (
            <ContextDetails
              entry={chosen}
              session={sessionOf(chosen)}
              onOpen={opening.open}
              onConfigure={configure}
            />
          ) : null
        }
      />
      {menu !== null && (
        <RowMenu
          {...menu}
          session={sessionOf(menu.entry)}
          open={opening.open}
          configure={configure}
          onClose={() => setMenu(null)}
        />
      )}
      {configuring !== undefined && (
        <ContextOptionsDialog entry={configuring} onClose={() => setConfigured(null)} />
      )}
    </>
  )
}

/** Returns the table rows and the context entries by ID. */
function useRows(list: ContextList, filter: string, sort: Sort) {
  const sessions = useSessions()
  const all = useMemo(() => withOpenOnes(list.contexts, sessions ?? []), [list, sessions])
  const snapshot = useMemo(
    () => contextRows(all, sessions ?? [], filter, sort),
    [all, sessions, filter, sort],
  )
  const entries = useMemo(() => new Map(all.map(entry => [entry.id, entry])), [all])
  return { snapshot, entries }
}

interface RowMenuProps extends MenuPlace, ContextActionSources {
  readonly onClose: () => void
}

function RowMenu({ at, onClose, ...sources }: RowMenuProps) {
  const close = () => {
    onClose()
    focusRows()
  }
  const label = `Actions for ${sources.entry.label}`
  return <PointMenu label={label} at={at} entries={contextActions(sources)} onClose={close} />
}

function NoContexts({ hasFilter, onClear }: { readonly hasFilter: boolean; readonly onClear: () => void }) {
  if (hasFilter) {
    return (
      <EmptyState
        title="No contexts match the filter"
        detail="The filter searches every column."
        actions={<Button onPress={onClear}>Clear filter</Button>}
      />
    )
  }
  return (
    <EmptyState
      title="No kubeconfig found"
      detail="No contexts were found in KUBECONFIG or ~/.kube/config. Add or paste a kubeconfig, open a snapshot, or try the sample cluster."
    />
  )
}

function cellOf(entry: ContextEntry | undefined, row: Row, column: ShownColumn) {
  return entry === undefined ? undefined : <ContextCell entry={entry} row={row} column={column} />
}
