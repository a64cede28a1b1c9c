import { useCallback, useMemo, useState } from 'react'
import {
  type DisplayColumn,
  focusRows,
  type RowMenuRequest,
  type Sort,
  VirtualTable,
} from '#renderer/components/table/index.ts'
import { Button, EmptyState, PopupMenu, SplitPane } from '#renderer/components/ui/index.ts'
import { actionOf } from '#renderer/platform/keys/keymap.ts'
import { useSessions, useSettings } from '#renderer/platform/live/index.ts'
import type { ContextEntry, ContextList, Row } from '#shared/ipc/index.ts'
import { ContextCell } from './ContextCell.tsx'
import { ContextDetails } from './ContextDetails.tsx'
import { ContextOptionsDialog } from './ContextOptions.tsx'
import { type ContextActionOptions, contextActions } from './contextActions.ts'
import type { ContextListProps } from './props.ts'
import { contextColumns, contextRows, withRemovedOpenContexts } from './rows.ts'

const noop = () => undefined

interface MenuState {
  readonly entry: ContextEntry
  readonly at: { readonly x: number; readonly y: number }
}

interface ContextTableProps extends ContextListProps {
  /** Called when a row is selected or the selection is cleared. */
  readonly onSelectionChange: (hasSelection: boolean) => void
}

/** The filtered table of contexts, with a details pane and a context menu. */
export function ContextTable({
  list,
  filter,
  onFilter,
  hasDetails,
  onToggleDetails,
  onSelectionChange,
  opener,
}: ContextTableProps) {
  const sessions = useSessions()
  const rowHeight = useSettings()?.density === 'comfortable' ? 32 : 26
  const [sort, setSort] = useState<Sort>({ column: 'Name', descending: false })
  const [key, setKey] = useState<string>()
  const [menu, setMenu] = useState<MenuState | null>(null)
  const [settingsId, setSettingsId] = useState<string | null>(null)
  const { snapshot, entries } = useRows(list, filter, sort)
  const renderCell = useCallback(
    (row: Row, column: DisplayColumn) => renderContextCell(entries.get(row.key), row, column),
    [entries],
  )
  const findSession = (entry: ContextEntry | undefined) =>
    sessions?.find(session => session.context === entry?.id)
  const open = (row: Row) => {
    const entry = entries.get(row.key)
    if (entry !== undefined) opener.open(entry)
  }
  const showMenu = ({ row, position }: RowMenuRequest) => {
    const entry = entries.get(row.key)
    if (entry !== undefined) setMenu({ entry, at: position })
  }
  if (snapshot.matching === 0) return <NoContexts hasFilter={filter !== ''} onClear={() => onFilter('')} />
  const selected = entries.get(key ?? '')
  const settingsEntry = entries.get(settingsId ?? '')
  const configure = (entry: ContextEntry) => setSettingsId(entry.id)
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
              rowHeight={rowHeight}
              setWindow={noop}
              onSort={setSort}
              onOpen={open}
              onCursorChange={({ row }) => {
                setKey(row?.key)
                onSelectionChange(row !== undefined)
              }}
              onMenu={showMenu}
              onKey={event => {
                if (actionOf(event) !== 'details') return
                onToggleDetails()
                event.preventDefault()
              }}
              contextName={row => row.name}
              contextColor={row => entries.get(row.key)?.color ?? 0}
              renderCell={renderCell}
            />
          </div>
        }
        second={
          hasDetails ? (
            <ContextDetails
              entry={selected}
              session={findSession(selected)}
              onOpen={opener.open}
              onConfigure={configure}
            />
          ) : null
        }
      />
      {menu !== null && (
        <RowMenu
          {...menu}
          session={findSession(menu.entry)}
          open={opener.open}
          configure={configure}
          onClose={() => setMenu(null)}
        />
      )}
      {settingsEntry !== undefined && (
        <ContextOptionsDialog entry={settingsEntry} onClose={() => setSettingsId(null)} />
      )}
    </>
  )
}

/** Returns the table rows and the context entries by ID. */
function useRows(list: ContextList, filter: string, sort: Sort) {
  const sessions = useSessions()
  const contexts = useMemo(() => withRemovedOpenContexts(list.contexts, sessions ?? []), [list, sessions])
  const snapshot = useMemo(
    () => contextRows(contexts, sessions ?? [], filter, sort),
    [contexts, sessions, filter, sort],
  )
  const entries = useMemo(() => new Map(contexts.map(entry => [entry.id, entry])), [contexts])
  return { snapshot, entries }
}

interface RowMenuProps extends MenuState, ContextActionOptions {
  readonly onClose: () => void
}

function RowMenu({ at, onClose, ...options }: RowMenuProps) {
  const close = () => {
    onClose()
    focusRows()
  }
  const label = `Actions for ${options.entry.label}`
  return <PopupMenu label={label} position={at} entries={contextActions(options)} onClose={close} />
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

function renderContextCell(entry: ContextEntry | undefined, row: Row, column: DisplayColumn) {
  return entry === undefined ? undefined : <ContextCell entry={entry} row={row} column={column} />
}
