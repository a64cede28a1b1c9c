import { type KeyboardEvent, type RefObject, useMemo, useRef } from 'react'
import { announce, announceError, copyText } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { commandOf } from '#renderer/platform/keys/keymap.ts'
import { type LogPlace, type LogPlaceFilter, logTimes } from '#renderer/routing/index.ts'
import { counted } from '#shared/text/index.ts'
import type { LogFeed } from './feed/LogFeed.ts'
import type { LogGrid } from './lines/LogGrid.ts'

export type FieldTerm = LogPlaceFilter['fields'][number]

/** The log viewer's commands, shared by shortcuts, buttons and menus. */
export interface LogActions {
  /** Returns true if the key was handled. */
  key(event: KeyboardEvent, root: HTMLElement | null): boolean
  find(isBackward: boolean): void
  toBegin(): void
  toEnd(): void
  toggleFollow(isFollowing: boolean): void
  togglePause(): void
  clear(): void
  copySelected(): void
  save(): void
  openDetail(): void
  closeDetail(): void
  hideSource(id: number): void
  showOnlySource(id: number, all: readonly number[]): void
  showAllSources(): void
  addTerm(term: FieldTerm): void
  setTerms(terms: readonly FieldTerm[]): void
  setColumns(columns: readonly string[]): void
  addColumn(column: string): void
  clearFilter(): void
  togglePrevious(): void
  focusLines(): void
}

export interface ActionParts {
  readonly feed: LogFeed
  readonly grid: RefObject<LogGrid | null>
  readonly change: (part: Partial<Omit<LogPlace, 'target'>>) => void
  readonly place: LogPlace
  readonly hidden: readonly number[]
  readonly setHidden: (hidden: readonly number[]) => void
  readonly setIsSaving: (isSaving: boolean) => void
  readonly isDetailed: boolean
  readonly setIsDetailed: (isDetailed: boolean) => void
}

/** Returns a stable object whose actions always use the latest props. */
export function useLogActions(parts: ActionParts): LogActions {
  const latest = useRef(parts)
  latest.current = parts
  return useMemo(() => actionsOn(() => latest.current), [])
}

function actionsOn(parts: () => ActionParts): LogActions {
  const focusLines = (): void => parts().grid.current?.focus()
  const setFilter = (filter: Partial<LogPlaceFilter>): void => {
    const { place, change } = parts()
    change({ filter: { ...place.filter, ...filter } })
  }
  const setLooks = (looks: Partial<LogPlace['looks']>): void => {
    const { place, change } = parts()
    change({ looks: { ...place.looks, ...looks } })
  }
  const actions: LogActions = {
    key: (event, root) => {
      const run = keyAction(event, root, actions, {
        setLooks,
        looks: parts().place.looks,
        isDetailed: parts().isDetailed,
      })
      run?.()
      return run !== null
    },
    find: isBackward => void find(parts(), isBackward),
    toBegin: () => parts().grid.current?.toBegin(),
    toEnd: () => parts().grid.current?.toEnd(),
    toggleFollow: isFollowing =>
      isFollowing ? parts().grid.current?.leave() : parts().grid.current?.toEnd(),
    togglePause: () => parts().grid.current?.togglePause(),
    clear: () => parts().grid.current?.clear(),
    copySelected: () => void copySelected(parts()),
    save: () => parts().setIsSaving(true),
    openDetail: () => parts().setIsDetailed(true),
    closeDetail: () => {
      parts().setIsDetailed(false)
      focusLines()
    },
    hideSource: id => parts().setHidden([...new Set([...parts().hidden, id])]),
    showOnlySource: (id, all) => parts().setHidden(all.filter(other => other !== id)),
    showAllSources: () => parts().setHidden([]),
    addTerm: term => {
      const others = parts().place.filter.fields.filter(
        other => other.key !== term.key || other.how !== term.how || other.value !== term.value,
      )
      setFilter({ fields: [...others, term] })
    },
    setTerms: fields => setFilter({ fields: [...fields] }),
    setColumns: columns => setLooks({ columns }),
    addColumn: column => setLooks({ columns: [...parts().place.looks.columns, column] }),
    clearFilter: () => {
      setFilter({ text: '', levels: [], fields: [] })
      parts().setHidden([])
    },
    togglePrevious: () => {
      const { place, change } = parts()
      change({ options: { ...place.options, previous: !place.options.previous } })
    },
    focusLines,
  }
  return actions
}

interface LookKeys {
  readonly looks: LogPlace['looks']
  readonly setLooks: (looks: Partial<LogPlace['looks']>) => void
  readonly isDetailed: boolean
}

/** Returns the action for a shortcut. Keys pressed in inputs, menus and dialogs are ignored. */
function keyAction(
  event: KeyboardEvent,
  root: HTMLElement | null,
  actions: LogActions,
  { looks, setLooks, isDetailed }: LookKeys,
): (() => void) | null {
  const { target } = event
  const command = commandOf(event)
  if (!(target instanceof HTMLElement)) return null
  // React bubbles events from portals, so check that the target is inside the root element.
  if (root?.contains(target) !== true || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName)) return null
  if (command === '' && !event.altKey) {
    const hasOwn = getSelection()?.isCollapsed === false
    return shortcutKey(event) === 'c' && !hasOwn ? actions.copySelected : null
  }
  const field = (name: string) => () =>
    root.querySelector<HTMLElement>(`[data-log-field="${name}"] input`)?.focus()
  switch (command) {
    case 'filter':
      return field('search')
    case 'filterLines':
      return field('filter')
    case 'nextHit':
      return () => actions.find(false)
    case 'previousHit':
      return () => actions.find(true)
    case 'copyLines':
      return actions.copySelected
    case 'clearLines':
      return actions.clear
    case 'previousRun':
      return actions.togglePrevious
    case 'wrapLines':
      return () => setLooks({ isWrapped: !looks.isWrapped })
    case 'lineTimes':
      return () =>
        setLooks({ time: logTimes[(logTimes.indexOf(looks.time) + 1) % logTimes.length] ?? 'time' })
    case 'Escape':
      return isDetailed ? actions.closeDetail : null
    default:
      return null
  }
}

async function find({ grid, place }: ActionParts, isBackward: boolean): Promise<void> {
  const { text } = place.looks.search
  if (text === '') {
    announce('No search text. Press / to search the logs')
    return
  }
  try {
    const isFound = await grid.current?.find(isBackward)
    if (isFound === false) announce(`No ${isBackward ? 'earlier' : 'later'} line with “${text}”`)
  } catch (error) {
    announceError(error)
  }
}

async function copySelected({ feed, grid }: ActionParts): Promise<void> {
  const selection = grid.current?.selection
  if (selection == null) {
    announce('No lines selected. Click a line, then Shift-click to extend the selection')
    return
  }
  try {
    const text =
      grid.current?.strandedText ?? (await engine.call('logs.copy', { session: feed.session, ...selection }))
    await copyText(text, counted(selection.count, 'line'))
  } catch (error) {
    announceError(error)
  }
}
