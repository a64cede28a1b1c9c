import { useCallback, useMemo, useState } from 'react'
import {
  type DisplayColumn,
  focusRows,
  ignoreSecondClick,
  type RowMenuRequest,
  type Sort,
  VirtualTable,
} from '#renderer/components/table/index.ts'
import { Button, EmptyState, PopupMenu, SplitPane, useLatest } from '#renderer/components/ui/index.ts'
import { getBoundAction } from '#renderer/platform/keys/keymap.ts'
import { useSessions } from '#renderer/platform/live/index.ts'
import type { ContextEntry, ContextList, Row } from '#shared/ipc/index.ts'
import { ContextCell } from './ContextCell.tsx'
import { ContextDetails } from './ContextDetails.tsx'
import { ContextOptionsDialog } from './ContextOptions.tsx'
import { getContextActions } from './contextActions.ts'
import type { ContextListProps } from './props.ts'
import { buildContextRows, contextColumns, withRemovedOpenContexts } from './rows.ts'

interface ContextTableProps extends ContextListProps {
  /** Called when a row is selected or the selection is cleared. */
  readonly onSelectionChange: (hasSelection: boolean) => void
}

/** The filtered table of contexts, with a details pane and a context menu. */
export function ContextTable({
  list,
  filter,
  onFilter,
  showDetails,
  onToggleDetails,
  onSelectionChange,
  opener,
}: ContextTableProps) {
  const sessions = useSessions()
  const [sort, setSort] = useState<Sort>({ column: 'Name', descending: false })
  const [selectedId, setSelectedId] = useState<string>()
  const [menu, setMenu] = useState<RowMenuRequest | null>(null)
  const [optionsContextId, setOptionsContextId] = useState<string | null>(null)
  const { snapshot, entries } = useRows(list, filter, sort)
  const openerRef = useLatest(opener)
  const renderCell = useCallback(
    (row: Row, column: DisplayColumn) => {
      const entry = entries.get(row.key)
      if (entry === undefined) return undefined
      const onOpen = (): void => {
        ignoreSecondClick()
        openerRef.current.open(entry)
      }
      return <ContextCell entry={entry} row={row} column={column} onOpen={onOpen} />
    },
    [entries],
  )
  const open = (row: Row) => {
    const entry = entries.get(row.key)
    if (entry !== undefined) opener.open(entry)
  }
  // Close the menu if its context leaves the kubeconfig, so that it cannot reopen later.
  if (menu !== null && !entries.has(menu.row.key)) setMenu(null)
  if (snapshot.matchCount === 0) return <NoContexts hasFilter={filter !== ''} onClear={() => onFilter('')} />
  const selected = entries.get(selectedId ?? '')
  const optionsEntry = entries.get(optionsContextId ?? '')
  const menuEntry = entries.get(menu?.row.key ?? '')
  const getActionParams = (entry: ContextEntry) => ({
    entry,
    session: sessions?.find(({ context }) => context === entry.id),
    open: opener.open,
    configure: () => setOptionsContextId(entry.id),
  })
  return (
    <>
      <SplitPane
        direction="columns"
        label="Resize details pane"
        initialPercent={25}
        first={
          <div className="pane">
            <VirtualTable
              label="Contexts"
              snapshot={snapshot}
              columns={contextColumns}
              sort={sort}
              onSort={setSort}
              onOpen={open}
              onCursorChange={({ row }) => {
                setSelectedId(row?.key)
                onSelectionChange(row !== undefined)
              }}
              onMenu={setMenu}
              onKey={event => {
                if (getBoundAction(event) !== 'details') return
                onToggleDetails()
                event.preventDefault()
              }}
              contextName={row => row.name}
              contextColor={row => entries.get(row.key)?.color ?? 0}
              renderCell={renderCell}
            />
          </div>
        }
        second={showDetails ? <ContextDetails selection={selected && getActionParams(selected)} /> : null}
      />
      {menu && menuEntry && (
        <PopupMenu
          label={`Actions for ${menuEntry.label}`}
          position={menu.position}
          entries={getContextActions(getActionParams(menuEntry))}
          onClose={() => {
            setMenu(null)
            focusRows()
          }}
        />
      )}
      {optionsEntry !== undefined && (
        <ContextOptionsDialog entry={optionsEntry} onClose={() => setOptionsContextId(null)} />
      )}
    </>
  )
}

/** Returns the table rows and the context entries by ID. */
function useRows(list: ContextList, filter: string, sort: Sort) {
  const sessions = useSessions()
  const contexts = useMemo(() => withRemovedOpenContexts(list.contexts, sessions ?? []), [list, sessions])
  const snapshot = useMemo(
    () => buildContextRows(contexts, sessions ?? [], filter, sort),
    [contexts, sessions, filter, sort],
  )
  const entries = useMemo(() => new Map(contexts.map(entry => [entry.id, entry])), [contexts])
  return { snapshot, entries }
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
