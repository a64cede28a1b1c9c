import { type KeyboardEvent, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import {
  ClockSkewNotice,
  type Cursor,
  type MenuAsked,
  shownColumns,
  type Table,
  useTable,
  type ViewParams,
  VirtualTable,
  type VirtualTableProps,
} from '#renderer/components/table/index.ts'
import { SplitPane, useIsWider } from '#renderer/components/ui/index.ts'
import { shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { commandOf } from '#renderer/platform/keys/keymap.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import { addressOf, type ListQuery, navigate } from '#renderer/routing/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import { type ContextId, pluralOf, type Resource, type ResourceInfo } from '#shared/kube/index.ts'
import { kindKey } from '../kinds.ts'
import { operationsOfList } from './deletionOfAll.ts'
import { Inspector } from './Inspector.tsx'
import { ListNotices, ListPlace } from './ListState.tsx'
import { ListToolbar } from './ListToolbar.tsx'
import { deleteRows, inapplicableToRows, markedRows, operationsOfRows } from './operationsOfRows.ts'
import { objectRefOf, servedResource, viewParams } from './params.ts'
import styles from './ResourceList.module.css'
import { type RowDeeds, RowMenu } from './RowMenu.tsx'
import { SourceStrip } from './SourceStrip.tsx'
import { noteTypedFilters } from './typedFilters.ts'
import { useChosenRows } from './useChosenRows.ts'
import { type ColumnChoice, useColumnChoice, useWidths } from './useColumnChoice.ts'
import { type ContextLooks, useContextLooks } from './useContextLooks.ts'
import { useFacts } from './useFacts.ts'
import { runRowKey, useListActions } from './useListActions.ts'
import { useScrollPlace } from './useScrollPlace.ts'
import { useSettledRow } from './useSettledRow.ts'
import { type ListUsage, useUsageFigures, withFigures } from './useUsageFigures.ts'
import { useYamlCopy } from './useYamlCopy.ts'

export interface ResourceListViewProps {
  readonly context: ContextId
  readonly resource: Resource
  /** Null until discovery has loaded, or if the kind is not served. */
  readonly kind: ResourceInfo | null
  readonly query: ListQuery
}

type Focus = Pick<Cursor, 'row' | 'selected' | 'clearSelection'>
const noFocus: Focus = { row: undefined, selected: new Set(), clearSelection: () => undefined }
/** The window width, in pixels, above which the inspector is shown by default. */
const roomy = 1200

/** A live list of one kind across one or more contexts. */
export function ResourceListView({ context, resource, kind, query }: ResourceListViewProps) {
  const params = viewParams(context, resource, query)
  const table = useTable(params)
  const { snapshot } = table
  const [focus, setFocus] = useState<Focus>(noFocus)
  const [wish, setWish] = useState<boolean | null>(null)
  const [menu, setMenu] = useState<MenuAsked | null>(null)
  const isRoomy = useIsWider(roomy)
  const hasInspector = wish ?? isRoomy
  const toggleInspector = () => setWish(!hasInspector)
  const looks = useContextLooks(snapshot.sources)
  const columns = useColumnChoice(kindKey(resource), query)
  const change = useCallback(
    (part: Partial<ListQuery>) => {
      const address = addressOf.list(context, resource, { ...query, ...part })
      noteTypedFilters(address, part)
      navigate(address, { replace: true })
    },
    [context, resource, query],
  )
  const plural = kind === null ? resource.resource : pluralOf(kind)
  const usage = useUsageFigures(
    params.sources.map(source => source.context),
    resource,
    query.namespaces,
  )
  useFacts(context, resource, snapshot)
  const refOf = (row: Row) => objectRefOf(row, servedResource(snapshot.sources, row.context, resource))
  const open = (row: Row, tab?: string) => navigate(addressOf.object(row.context, refOf(row), tab))
  const chosen = useChosenRows(focus.selected, focus.row, snapshot)
  const yaml = useYamlCopy(refOf)
  const operations = operationsOfList({ context, kind, query, snapshot, chosen, refOf }, focus.selected.size)
  const { row: active, selected } = focus
  const detailed = useSettledRow(active)
  useListActions({ params, snapshot, chosen, selected, active, yaml, open, refOf, operations })
  // Use the table's current selection, because React state may lag behind it.
  const operationsOf = ({ row, selected }: Pick<Focus, 'row' | 'selected'>) =>
    operationsOfRows(
      markedRows(selected, row, [...chosen, ...snapshot.rows]),
      selected.size,
      kind,
      refOf,
      snapshot.columns,
    )
  const onKey = rowKeys({ operationsOf, open, refOf }, toggleInspector)
  const place = { table, plural, query, params, change, looks, columns, context, resource, usage }
  const isMerged = query.merged.length > 0
  return (
    <div className={styles.view}>
      <ListToolbar
        {...place}
        {...{ kind, snapshot, chosen, yaml, operations, refOf }}
        selected={focus.selected}
        contextName={looks.nameOf}
        hasInspector={hasInspector}
        onInspector={toggleInspector}
      />
      <ClockSkewNotice context={context} />
      {isMerged && (
        <SourceStrip {...place} snapshot={snapshot} contexts={params.sources.map(source => source.context)} />
      )}
      {menu !== null && (
        <RowMenu
          {...menu}
          {...{ refOf, operationsOf }}
          inapplicable={inapplicableToRows([menu.row], kind, snapshot.columns)}
          onClose={() => setMenu(null)}
        />
      )}
      <SplitPane
        direction="columns"
        label="Resize details pane"
        share={26}
        first={
          <ListRows {...place} kind={kind} onOpen={open} onCursor={setFocus} onKey={onKey} onMenu={setMenu} />
        }
        second={
          hasInspector && detailed !== undefined ? (
            <Inspector
              row={detailed}
              columns={snapshot.columns}
              kind={kind}
              usage={usage}
              looks={isMerged ? looks : null}
              onOpen={open}
              refOf={refOf}
            />
          ) : null
        }
      />
    </div>
  )
}

interface ListRowsProps extends Pick<VirtualTableProps, 'onOpen' | 'onCursor' | 'onKey' | 'onMenu'> {
  readonly table: Table
  readonly kind: ResourceInfo | null
  readonly plural: string
  readonly resource: Resource
  readonly query: ListQuery
  readonly params: ViewParams
  readonly looks: ContextLooks
  readonly columns: ColumnChoice
  readonly usage: ListUsage
  readonly change: (part: Partial<ListQuery>) => void
}

/** The table with its banners, or the empty state. */
function ListRows({
  table,
  kind,
  plural,
  resource,
  query,
  params,
  looks,
  columns,
  usage,
  change,
  ...keys
}: ListRowsProps) {
  const { snapshot, setWindow } = table
  const rowHeight = useSettings()?.density === 'comfortable' ? 32 : 26
  const place = useRef<HTMLDivElement>(null)
  const { isWide, hidden } = columns
  const [widths, resize] = useWidths(kindKey(resource), columns.widths)
  const isMerged = query.merged.length > 0
  const { figures, hasFigures } = usage
  const shown = useMemo(
    () => withFigures(shownColumns(snapshot.columns, { isWide, hidden, isMerged }), hasFigures, hidden),
    [snapshot.columns, isWide, hidden, isMerged, hasFigures],
  )
  const hasRows = snapshot.matching > 0
  const isWhole = snapshot.sources.every(({ status }) => status.phase !== 'loading')
  useScrollPlace(place, { row: query.row, matching: snapshot.matching, isWhole, rowHeight })
  useEffect(() => {
    // Clear the cursor when the list becomes empty.
    if (!hasRows) keys.onCursor(noFocus)
  }, [hasRows, keys.onCursor])
  const state = {
    snapshot,
    plural,
    isNamespaced: kind?.namespaced !== false,
    contextName: looks.name,
    change,
  }
  return (
    <div
      ref={place}
      className={styles.rows}
      aria-busy={snapshot.error === null && !(snapshot.isKnown && isWhole)}
    >
      {!isMerged && <ListNotices {...state} isBlocking={!hasRows} />}
      {hasRows ? (
        <VirtualTable
          {...keys}
          label={plural}
          snapshot={snapshot}
          columns={shown}
          sort={params.sort}
          rowHeight={rowHeight}
          setWindow={setWindow}
          onSort={sort => change({ sort })}
          contextName={looks.cellOf}
          contextColour={looks.colourOf}
          figures={figures ?? undefined}
          widths={widths}
          onResize={resize}
        />
      ) : (
        <ListPlace {...state} query={query} resource={resource} />
      )}
    </div>
  )
}

/** Creates the handler for row shortcuts other than navigation. */
function rowKeys(
  { operationsOf, open, refOf }: RowDeeds,
  onInspector: () => void,
): VirtualTableProps['onKey'] {
  return (event, row, selected) => {
    if (isDeleteKey(event)) {
      event.preventDefault()
      return deleteRows(operationsOf({ row, selected }))
    }
    const command = commandOf(event)
    if (command === 'details') onInspector()
    else if (row !== undefined && tabActions.includes(command)) open(row, command)
    else runRowKey(command, row, refOf)
  }
}

/** Delete, and Ctrl+D as in k9s. */
function isDeleteKey({ key, code, ctrlKey, metaKey, altKey, shiftKey }: KeyboardEvent): boolean {
  if (metaKey || altKey || shiftKey) return false
  return ctrlKey ? shortcutKey({ key, code }) === 'd' : key === 'Delete'
}

/** Actions that open the object tab with the same ID. */
const tabActions = ['yaml', 'summary', 'admission', 'history', 'tree']
