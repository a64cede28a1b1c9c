import { type KeyboardEvent, type RefObject, useEffect, useRef, useState } from 'react'
import { SplitPane } from '#renderer/components/ui/index.ts'
import { useDiscovery, useSettings, useStableValue } from '#renderer/platform/live/index.ts'
import type { LogTarget } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { LineDetail } from './detail/LineDetail.tsx'
import { LogEmptyState } from './LogEmptyState.tsx'
import { LogNotices } from './LogNotices.tsx'
import styles from './Logs.module.css'
import type { FollowMode } from './lines/follow.ts'
import type { CursorState, LogGrid } from './lines/LogGrid.ts'
import { LogLines } from './lines/LogLines.tsx'
import type { LogViewerProps } from './props.ts'
import { ResumeButton } from './ResumeButton.tsx'
import { SaveDialog } from './SaveDialog.tsx'
import { StatusStrip } from './StatusStrip.tsx'
import { FilterBar } from './toolbar/FilterBar.tsx'
import { LineMenu, type MenuTarget } from './toolbar/LineMenu.tsx'
import { LogToolbar } from './toolbar/LogToolbar.tsx'
import { useLogActions } from './useLogActions.ts'
import { useLogSession } from './useLogSession.ts'

export type LogsBodyProps = Pick<LogViewerProps, 'context' | 'params' | 'onChange' | 'moveAction'>

const noHiddenSources: readonly number[] = []

/** The log viewer with its toolbars, details pane and status bar. */
export function LogsBody({ context, params, onChange, moveAction }: LogsBodyProps) {
  const targetLabel = useTargetLabel(context, params.target)
  const [hiddenSourceIds, setHiddenSourceIds] = useState(noHiddenSources)
  const [mode, setMode] = useState<FollowMode>('following')
  const [cursor, setCursor] = useState<CursorState>({ entry: undefined, selectedCount: 0 })
  const [isDetailOpen, setIsDetailOpen] = useState(false)
  const [isSaving, setIsSaving] = useState(false)
  const [menu, setMenu] = useState<MenuTarget | null>(null)
  const grid = useRef<LogGrid>(null)
  const root = useRef<HTMLDivElement>(null)
  const logs = useLogSession(context, params, hiddenSourceIds)
  const { feed, tags: sourceTags } = logs
  // Source IDs are specific to a feed, so reset the hidden sources when the feed changes.
  useEffect(() => (feed === null ? undefined : setHiddenSourceIds(noHiddenSources)), [feed])
  const viewState = { params, hiddenSourceIds, isDetailOpen, onChange }
  const actions = useLogActions({
    ...viewState,
    feed,
    grid,
    setHiddenSourceIds,
    setIsSaving,
    setIsDetailOpen,
  })
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.defaultPrevented || !actions.handleKey(event, root.current)) return
    event.preventDefault()
    event.stopPropagation()
  }
  const sharedProps = { ...viewState, context, targetLabel, logs, cursor, mode, moveAction, actions }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles shortcuts that bubble up from any child
    <div ref={root} className={styles.logs} onKeyDown={onKeyDown}>
      <LogToolbar {...sharedProps} />
      <FilterBar {...sharedProps} />
      <LogNotices stats={logs.stats} />
      <SplitPane
        direction="columns"
        label="Resize details pane"
        initialPercent={34}
        first={
          <LinesPane
            {...sharedProps}
            grid={grid}
            onCursor={setCursor}
            onModeChange={setMode}
            onMenu={setMenu}
          />
        }
        second={isDetailOpen ? <LineDetail {...sharedProps} /> : null}
      />
      <StatusStrip {...sharedProps} />
      {menu !== null && <LineMenu {...sharedProps} target={menu} onClose={() => setMenu(null)} />}
      {isSaving && (
        <SaveDialog
          session={feed.session}
          isFiltered={logs.isFiltered}
          showSources={sourceTags.size > 1}
          onClose={() => setIsSaving(false)}
        />
      )}
    </div>
  )
}

interface LinesPaneProps extends LogViewerProps {
  readonly grid: RefObject<LogGrid | null>
  readonly onCursor: (cursor: CursorState) => void
  readonly onModeChange: (mode: FollowMode) => void
  readonly onMenu: (target: MenuTarget) => void
}

/** Line heights in pixels. */
const lineHeights = { compact: 20, comfortable: 24 } as const

function LinesPane(props: LinesPaneProps) {
  const { targetLabel, params, logs, mode, actions } = props
  const display = params.looks // `looks` holds the display options.
  const { stats, feed, tags: sourceTags, findMatches } = logs
  const columns = useStableValue(JSON.stringify(display.columns), display.columns)
  const [isEmpty, setIsEmpty] = useState(true)
  const density = useSettings()?.density ?? 'compact'
  return (
    <div className={styles.lines} role="log" aria-live="off" aria-label={`Log lines of ${targetLabel}`}>
      <LogLines
        gridRef={props.grid}
        label={`Log of ${targetLabel}`}
        feed={feed}
        lineHeight={lineHeights[density]}
        timeFormat={display.time}
        isWrapped={display.isWrapped && display.columns.length === 0}
        columns={columns}
        sourceTags={sourceTags}
        showSources={sourceTags.size > 1}
        findMatches={findMatches}
        onCursorChange={props.onCursor}
        onModeChange={props.onModeChange}
        onEmptyChange={setIsEmpty}
        onOpen={actions.openDetail}
        onMenu={props.onMenu}
        onColumnMenu={(column, position) => props.onMenu({ column, position })}
      />
      {isEmpty && <LogEmptyState {...props} />}
      <ResumeButton mode={mode} newLineCount={stats?.pausedLines ?? 0} onPress={actions.toEnd} />
    </div>
  )
}

/** Describes a log target, such as `Deployment web` or `Pods matching app=web in shop`. */
export function useTargetLabel(context: ContextId, target: LogTarget): string {
  const discovery = useDiscovery(context)
  if (target.type === 'selector') {
    const scope = target.namespace === '' ? 'all namespaces' : target.namespace
    return target.labelSelector === ''
      ? `all Pods in ${scope}`
      : `Pods matching ${target.labelSelector} in ${scope}`
  }
  const { resource, name } = target.ref
  const kind = discovery?.resources.find(
    info => info.group === resource.group && info.resource === resource.resource,
  )?.kind
  return `${kind ?? resource.resource} ${name}`
}
