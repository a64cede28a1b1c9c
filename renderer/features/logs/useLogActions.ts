import { type KeyboardEvent, type RefObject, useMemo } from 'react'
import { announce, announceError, copyText, useLatest } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { type LogFilterParams, type LogParams, logTimeFormats } from '#renderer/routing/index.ts'
import { ownValue } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { LogFeed } from './feed/LogFeed.ts'
import type { LogGrid } from './lines/LogGrid.ts'

export type FieldFilter = LogFilterParams['fields'][number]

/** The log viewer's commands, shared by shortcuts, buttons and menus. */
export interface LogActions {
  /** Returns true if the key was handled. */
  handleKey(event: KeyboardEvent, root: HTMLElement | null): boolean
  find(isBackward: boolean): void
  toStart(): void
  toEnd(): void
  toggleFollow(isFollowing: boolean): void
  togglePause(): void
  clear(): void
  copySelected(): void
  save(): void
  openDetail(): void
  closeDetail(): void
  hideSource(id: number): void
  showOnlySource(id: number, allIds: readonly number[]): void
  showAllSources(): void
  addFieldFilter(fieldFilter: FieldFilter): void
  setFieldFilters(filters: readonly FieldFilter[]): void
  setColumns(columns: readonly string[]): void
  addColumn(column: string): void
  clearFilter(): void
  togglePrevious(): void
  setDisplay(display: Partial<LogParams['looks']>): void
  focusLines(): void
}

export interface LogActionContext {
  readonly feed: LogFeed
  readonly grid: RefObject<LogGrid | null>
  readonly onChange: (patch: Partial<Omit<LogParams, 'target'>>) => void
  readonly params: LogParams // `params.looks` holds the display options.
  readonly hiddenSourceIds: readonly number[]
  readonly setHiddenSourceIds: (hidden: readonly number[]) => void
  readonly setIsSaving: (isSaving: boolean) => void
  readonly isDetailOpen: boolean
  readonly setIsDetailOpen: (isDetailOpen: boolean) => void
}

/** Returns a stable object whose actions always use the latest props. */
export function useLogActions(context: LogActionContext): LogActions {
  const latest = useLatest(context)
  return useMemo(() => createActions(() => latest.current), [])
}

function createActions(getContext: () => LogActionContext): LogActions {
  const focusLines = (): void => getContext().grid.current?.focus()
  const setFilter = (filter: Partial<LogFilterParams>): void => {
    const { params, onChange } = getContext()
    onChange({ filter: { ...params.filter, ...filter } })
  }
  const setDisplay = (display: Partial<LogParams['looks']>): void => {
    const { params, onChange } = getContext()
    onChange({ looks: { ...params.looks, ...display } })
  }
  const actions: LogActions = {
    handleKey: (event, root) => {
      const run = getKeyAction(event, root, actions, getContext())
      run?.()
      return run !== null
    },
    find: isBackward => find(getContext(), isBackward).catch(announceError),
    toStart: () => getContext().grid.current?.scrollToStart(),
    toEnd: () => getContext().grid.current?.scrollToEnd(),
    toggleFollow: isFollowing =>
      isFollowing ? getContext().grid.current?.stopFollowing() : getContext().grid.current?.scrollToEnd(),
    togglePause: () => getContext().grid.current?.togglePause(),
    clear: () => getContext().grid.current?.clear(),
    copySelected: () => copySelected(getContext()).catch(announceError),
    save: () => getContext().setIsSaving(true),
    openDetail: () => getContext().setIsDetailOpen(true),
    closeDetail: () => {
      getContext().setIsDetailOpen(false)
      focusLines()
    },
    hideSource: id => getContext().setHiddenSourceIds([...new Set([...getContext().hiddenSourceIds, id])]),
    showOnlySource: (id, allIds) => getContext().setHiddenSourceIds(allIds.filter(other => other !== id)),
    showAllSources: () => getContext().setHiddenSourceIds([]),
    addFieldFilter: fieldFilter => {
      const others = getContext().params.filter.fields.filter(
        other =>
          other.key !== fieldFilter.key || other.how !== fieldFilter.how || other.value !== fieldFilter.value,
      )
      setFilter({ fields: [...others, fieldFilter] })
    },
    setFieldFilters: fields => setFilter({ fields: [...fields] }),
    setColumns: columns => setDisplay({ columns }),
    addColumn: column => setDisplay({ columns: [...getContext().params.looks.columns, column] }),
    clearFilter: () => {
      setFilter({ text: '', levels: [], fields: [] })
      getContext().setHiddenSourceIds([])
    },
    togglePrevious: () => {
      const { params, onChange } = getContext()
      onChange({ options: { ...params.options, previous: !params.options.previous } })
    },
    setDisplay,
    focusLines,
  }
  return actions
}

/** Maps a shortcut ID to its action. Keys pressed in inputs, menus and dialogs are ignored. */
function getKeyAction(
  event: KeyboardEvent,
  root: HTMLElement | null,
  actions: LogActions,
  { params: { looks: display }, isDetailOpen }: LogActionContext,
): (() => void) | null {
  const { target } = event
  const command = getKeyCommand(event)
  if (!(target instanceof HTMLElement)) return null
  // React bubbles events from portals, so check that the target is inside the root element.
  if (root?.contains(target) !== true || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName)) return null
  if (command === '' && !event.altKey) {
    const hasTextSelection = getSelection()?.isCollapsed === false
    return shortcutKey(event) === 'c' && !hasTextSelection ? actions.copySelected : null
  }
  const focusField = (name: string) => () =>
    root.querySelector<HTMLElement>(`[data-log-field="${name}"] input`)?.focus()
  const nextTimeFormat = logTimeFormats[logTimeFormats.indexOf(display.time) + 1] ?? logTimeFormats[0]
  const handlers = {
    filter: focusField('search'),
    filterLines: focusField('filter'),
    nextHit: () => actions.find(false),
    previousHit: () => actions.find(true),
    copyLines: actions.copySelected,
    clearLines: actions.clear,
    previousRun: actions.togglePrevious,
    wrapLines: () => actions.setDisplay({ isWrapped: !display.isWrapped }),
    lineTimes: () => actions.setDisplay({ time: nextTimeFormat }),
    Escape: isDetailOpen ? actions.closeDetail : null,
  }
  return ownValue(handlers, command) ?? null
}

async function find({ grid, params }: LogActionContext, isBackward: boolean): Promise<void> {
  const { text } = params.looks.search
  if (text === '') {
    announce('No search text. Press / to search the logs')
    return
  }
  const isFound = await grid.current?.find(isBackward)
  if (isFound === false) announce(`No ${isBackward ? 'earlier' : 'later'} line with “${text}”`)
}

async function copySelected({ feed, grid }: LogActionContext): Promise<void> {
  const selection = grid.current?.selection
  if (selection == null) {
    announce('No lines selected. Click a line, then Shift-click to extend the selection')
    return
  }
  const text =
    grid.current?.evictedText ?? (await engine.call('logs.copy', { session: feed.session, ...selection }))
  await copyText(text, pluralize(selection.count, 'line'))
}
