import { type KeyboardEvent, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import {
  ClockSkewNotice,
  type Cursor,
  getDisplayColumns,
  type RowMenuRequest,
  useTable,
  VirtualTable,
  type VirtualTableProps,
} from '#renderer/components/table/index.ts'
import { SplitPane, useMinWidth } from '#renderer/components/ui/index.ts'
import { selectNamespaces } from '#renderer/components/view/NamespaceSelect.tsx'
import { shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { useRowHeight } from '#renderer/platform/live/index.ts'
import { type ListQuery, navigate, urlFor } from '#renderer/routing/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import { pluralOf } from '#shared/kube/index.ts'
import { kindKey } from '../kinds.ts'
import { Inspector } from './Inspector.tsx'
import { ListEmptyState, ListNotices } from './ListState.tsx'
import { ListToolbar } from './ListToolbar.tsx'
import type { ListModel } from './listModel.ts'
import { getListOperations } from './listOperations.ts'
import { getServedResource, objectRefOf, toViewParams } from './params.ts'
import styles from './ResourceList.module.css'
import { type RowActions, RowMenu } from './RowMenu.tsx'
import { deleteRows, getInapplicableRowActions, getRowOperations, getTargetRows } from './rowOperations.ts'
import { SourceStrip } from './SourceStrip.tsx'
import { useColumnPreferences, useColumnWidths } from './useColumnPreferences.ts'
import { useContextDisplay } from './useContextDisplay.ts'
import { useDebouncedRow } from './useDebouncedRow.ts'
import { runRowCommand, useListActions } from './useListActions.ts'
import { useListUsage, withUsageColumns } from './useListUsage.ts'
import { usePublishListStats } from './usePublishListStats.ts'
import { rememberUserFilters } from './userFilters.ts'
import { useScrollPosition } from './useScrollPosition.ts'
import { useTargetRows } from './useTargetRows.ts'
import { useYamlCopy } from './useYamlCopy.ts'

export type ResourceListViewProps = Pick<ListModel, 'context' | 'resource' | 'kind' | 'query'>

type CursorState = Pick<Cursor, 'row' | 'selected' | 'clearSelection'>
const emptyCursor: CursorState = { row: undefined, selected: new Set(), clearSelection: () => undefined }
/** The window width, in pixels, above which the inspector is shown by default. */
const wideWindowWidth = 1200

/** A live list of one kind across one or more contexts. */
export function ResourceListView({ context, resource, kind, query }: ResourceListViewProps) {
  const params = toViewParams(context, resource, query)
  const { snapshot, setWindow } = useTable(params)
  const [cursor, setCursor] = useState<CursorState>(emptyCursor)
  const [inspectorOverride, setInspectorOverride] = useState<boolean | null>(null)
  const [menu, setMenu] = useState<RowMenuRequest | null>(null)
  const isWideWindow = useMinWidth(wideWindowWidth)
  const isInspectorOpen = inspectorOverride ?? isWideWindow
  const toggleInspector = () => setInspectorOverride(!isInspectorOpen)
  const contextDisplay = useContextDisplay(snapshot.sources)
  const columnPrefs = useColumnPreferences(kindKey(resource), query)
  const onChange = useCallback(
    (patch: Partial<ListQuery>) => {
      const url = urlFor.list(context, resource, { ...query, ...patch })
      rememberUserFilters(url, patch)
      if (patch.namespaces) selectNamespaces(context, patch.namespaces, false)
      navigate(url, { replace: true })
    },
    [context, resource, query],
  )
  const plural = kind === null ? resource.resource : pluralOf(kind)
  const contexts = params.sources.map(source => source.context)
  const usage = useListUsage(contexts, resource, query.namespaces)
  usePublishListStats(context, resource, snapshot)
  const refOf = (row: Row) => objectRefOf(row, getServedResource(snapshot.sources, row.context, resource))
  const open = (row: Row, tab?: string) => navigate(urlFor.object(row.context, refOf(row), tab))
  const { row: activeRow, selected } = cursor
  const targetRows = useTargetRows(selected, activeRow, snapshot)
  const yamlCopy = useYamlCopy(refOf)
  const operations = getListOperations({ context, kind, query, snapshot, targetRows, refOf }, selected.size)
  const inspectedRow = useDebouncedRow(activeRow)
  // Use the table's current selection, because React state may lag behind it.
  const getOperations = ({ row, selected }: Pick<CursorState, 'row' | 'selected'>) =>
    getRowOperations(
      getTargetRows(selected, row, [...targetRows, ...snapshot.rows]),
      selected.size,
      kind,
      refOf,
      snapshot.columns,
    )
  const onKey = createRowKeyHandler({ getOperations, open, refOf }, toggleInspector)
  const list: ListModel = {
    ...{ context, resource, kind, plural, query, params, snapshot, onChange },
    ...{ selected, activeRow, targetRows, operations, yamlCopy, open, refOf },
    ...{ contextDisplay, columns: columnPrefs, usage, isInspectorOpen, onToggleInspector: toggleInspector },
  }
  useListActions(list)
  const isMerged = query.merged.length > 0
  return (
    <div className={styles.view}>
      <ListToolbar {...list} />
      <ClockSkewNotice context={context} />
      {isMerged && <SourceStrip {...list} />}
      {menu !== null && (
        <RowMenu
          {...menu}
          {...{ refOf, getOperations }}
          inapplicable={getInapplicableRowActions([menu.row], kind, snapshot.columns)}
          onClose={() => setMenu(null)}
        />
      )}
      <SplitPane
        direction="columns"
        label="Resize details pane"
        initialPercent={26}
        first={
          <ListRows
            list={list}
            setWindow={setWindow}
            onCursorChange={setCursor}
            onKey={onKey}
            onMenu={setMenu}
          />
        }
        second={
          isInspectorOpen && inspectedRow !== undefined ? <Inspector {...list} row={inspectedRow} /> : null
        }
      />
    </div>
  )
}

interface ListRowsProps extends Pick<VirtualTableProps, 'setWindow' | 'onCursorChange' | 'onKey' | 'onMenu'> {
  readonly list: ListModel
}

/** The table with its banners, or the empty state. */
function ListRows({ list, ...handlers }: ListRowsProps) {
  const { snapshot, kind, plural, resource, query, params, contextDisplay, usage, onChange } = list
  const rowHeight = useRowHeight()
  const container = useRef<HTMLDivElement>(null)
  const { isWide, hidden } = list.columns
  const [widths, resize] = useColumnWidths(kindKey(resource), list.columns.widths)
  const isMultiContext = query.merged.length > 0
  const { store: metricsStore, hasUsage } = usage
  const visibleColumns = useMemo(
    () =>
      withUsageColumns(
        getDisplayColumns(snapshot.columns, { isWide, hidden, isMultiContext }),
        hasUsage,
        hidden,
      ),
    [snapshot.columns, isWide, hidden, isMultiContext, hasUsage],
  )
  const hasRows = snapshot.matchCount > 0
  const areSourcesLoaded = snapshot.sources.every(({ status }) => status.phase !== 'loading')
  useScrollPosition(container, {
    row: query.row,
    rowCount: snapshot.matchCount,
    isLoaded: areSourcesLoaded,
    rowHeight,
  })
  useEffect(() => {
    // Clear the cursor when the list becomes empty.
    if (!hasRows) handlers.onCursorChange(emptyCursor)
  }, [hasRows, handlers.onCursorChange])
  const stateProps = {
    snapshot,
    plural,
    isNamespaced: kind?.namespaced !== false,
    getContextName: contextDisplay.getLabel,
    onChange,
  }
  return (
    <div
      ref={container}
      className="pane"
      aria-busy={snapshot.error === null && !(snapshot.isLoaded && areSourcesLoaded)}
    >
      {!isMultiContext && <ListNotices {...stateProps} isEmpty={!hasRows} />}
      {hasRows ? (
        <VirtualTable
          {...handlers}
          label={plural}
          snapshot={snapshot}
          columns={visibleColumns}
          sort={params.sort}
          onOpen={list.open}
          onSort={sort => onChange({ sort })}
          contextName={contextDisplay.getCellText}
          contextColor={contextDisplay.getRowColor}
          metrics={metricsStore ?? undefined}
          widths={widths}
          onResize={resize}
        />
      ) : (
        <ListEmptyState {...stateProps} query={query} resource={resource} />
      )}
    </div>
  )
}

/** Creates the handler for row shortcuts other than navigation. */
function createRowKeyHandler(
  { getOperations, open, refOf }: RowActions,
  onToggleInspector: () => void,
): NonNullable<VirtualTableProps['onKey']> {
  return (event, row, selected) => {
    if (isDeleteKey(event)) {
      event.preventDefault()
      return deleteRows(getOperations({ row, selected }))
    }
    const command = getKeyCommand(event)
    if (command === 'details') onToggleInspector()
    else if (row !== undefined && tabActions.includes(command)) open(row, command)
    else runRowCommand(command, row, refOf)
  }
}

/** Delete, and Ctrl+D as in k9s. */
function isDeleteKey({ key, code, ctrlKey, metaKey, altKey, shiftKey }: KeyboardEvent): boolean {
  if (metaKey || altKey || shiftKey) return false
  return ctrlKey ? shortcutKey({ key, code }) === 'd' : key === 'Delete'
}

/** Actions that open the object tab with the same ID. */
const tabActions = ['yaml', 'summary', 'admission', 'history', 'tree']
