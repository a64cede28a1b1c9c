import { type KeyboardEvent, type PointerEvent, useEffect, useRef, useState } from 'react'
import { closeDockTab, markRead, updateDock, useDock } from '#renderer/components/panels/dock.ts'
import { dockKey } from '#renderer/components/panels/dockItems.ts'
import { EmptyState, IconButton } from '#renderer/components/ui/index.ts'
import { useForwards, useTerminals, useTransfers } from '#renderer/platform/live/index.ts'
import { CloseTerminal } from './CloseTerminal.tsx'
import styles from './Dock.module.css'
import { DockPanel } from './DockPanel.tsx'
import { type DockTab, DockTabs } from './DockTabs.tsx'
import { focusActivePanel, hideDock, saveViewFocus, toggleDockMaximized } from './dockFocus.ts'
import { countActiveForwards, countActiveTransfers, getDockTitle } from './dockTitles.ts'

const minHeightPx = 80
/** Space for the view, top bar and status bar. Must match the dock's maximum height in the CSS. */
const reservedHeightPx = 344
const keyStepPx = 24

/** Logs, terminals, forwards and transfers below the views. */
export function Dock() {
  const { items, activeKey, isOpen, isMaximized, height, focusRequestCount } = useDock(state => state)
  const dockRef = useRef<HTMLElement>(null)
  const [closingId, setClosingId] = useState<string | null>(null)
  const tabs = useDockTabs()
  const visitedKeys = useVisitedKeys(activeKey)
  useEffect(() => {
    if (focusRequestCount === 0 || dockRef.current === null) return
    saveViewFocus()
    return focusActivePanel(dockRef.current)
  }, [focusRequestCount])
  useEffect(() => {
    if (isOpen) markRead(activeKey)
  }, [activeKey, isOpen])
  const terminals = useTerminals()
  const close = (key: string) => {
    const item = items.find(candidate => dockKey(candidate) === key)
    if (item?.kind === 'terminal') setClosingId(item.terminal)
    else closeDockTab(key)
  }
  const closingTerminal = terminals?.find(({ id }) => id === closingId)
  return (
    <section ref={dockRef} className={styles.dock} aria-label="Dock" data-dock="">
      {!isMaximized && <ResizeHandle height={height} />}
      <div className={styles.bar}>
        <DockTabs
          tabs={tabs}
          activeKey={activeKey}
          onSelect={key => updateDock({ activeKey: key })}
          onClose={close}
        />
        <DockButtons isMaximized={isMaximized} />
      </div>
      {items.length === 0 && (
        <EmptyState
          title="The dock is empty"
          detail="Select a Pod, then press “l” for logs or “s” for a shell. The dock also shows port forwards and file transfers."
        />
      )}
      {items
        .filter(item => visitedKeys.has(dockKey(item)))
        .map(item => (
          <DockPanel
            key={dockKey(item)}
            item={item}
            isSelected={dockKey(item) === activeKey}
            onClose={close}
          />
        ))}
      {closingTerminal !== undefined && (
        <CloseTerminal
          key={closingTerminal.id}
          terminal={closingTerminal}
          onDone={() => setClosingId(null)}
        />
      )}
    </section>
  )
}

/** Returns the keys of tabs that have been active. Those stay mounted; the rest are not loaded yet. */
function useVisitedKeys(activeKey: string): ReadonlySet<string> {
  const visitedKeys = useRef(new Set<string>())
  if (activeKey !== '') visitedKeys.current.add(activeKey)
  return visitedKeys.current
}

function useDockTabs(): readonly DockTab[] {
  const items = useDock(state => state.items)
  const unread = useDock(state => state.unread)
  const terminals = useTerminals()
  const activeCounts = {
    forwards: countActiveForwards(useForwards()),
    transfers: countActiveTransfers(useTransfers()),
  }
  return items.map(item => {
    const key = dockKey(item)
    return { ...getDockTitle(item, terminals, activeCounts), key, hasUnread: unread.has(key) }
  })
}

function DockButtons({ isMaximized }: { readonly isMaximized: boolean }) {
  return (
    <div className={styles.buttons}>
      <IconButton
        icon={isMaximized ? 'chevronDown' : 'chevronUp'}
        label={isMaximized ? 'Restore dock' : 'Maximize dock'}
        isPressed={isMaximized}
        onPress={toggleDockMaximized}
      />
      <IconButton icon="close" label="Hide dock" onPress={hideDock} />
    </div>
  )
}

/** Resizes the dock by dragging or with the arrow keys. */
function ResizeHandle({ height }: { readonly height: number }) {
  const getMaxHeight = () =>
    Math.max(Math.round(window.innerHeight / 2), window.innerHeight - reservedHeightPx)
  const setHeight = (requestedHeight: number) =>
    updateDock({ height: Math.round(Math.min(getMaxHeight(), Math.max(minHeightPx, requestedHeight))) })
  const onPointerMove = (event: PointerEvent) => {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return
    const bottom = event.currentTarget.parentElement?.getBoundingClientRect().bottom
    if (bottom !== undefined) setHeight(bottom - event.clientY)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return
    if (event.key === 'ArrowUp') setHeight(height + keyStepPx)
    else if (event.key === 'ArrowDown') setHeight(height - keyStepPx)
    else return
    event.preventDefault()
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: a movable separator cannot be an <hr>
    <div
      className={styles.resizeHandle}
      role="separator"
      aria-label="Resize dock"
      aria-orientation="horizontal"
      aria-valuenow={height}
      aria-valuemin={minHeightPx}
      aria-valuemax={getMaxHeight()}
      tabIndex={0}
      onPointerDown={event => event.currentTarget.setPointerCapture(event.pointerId)}
      onPointerMove={onPointerMove}
      onKeyDown={onKeyDown}
    />
  )
}
