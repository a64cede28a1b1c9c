import { type KeyboardEvent, type PointerEvent, useEffect, useRef, useState } from 'react'
import { changeDock, clearNews, closeInDock, useDock } from '#renderer/components/panels/dock.ts'
import { dockKey } from '#renderer/components/panels/dockItems.ts'
import { Button, EmptyState, Icon } from '#renderer/components/ui/index.ts'
import { useForwards, useTerminals, useTransfers } from '#renderer/platform/live/index.ts'
import { CloseTerminal } from './CloseTerminal.tsx'
import styles from './Dock.module.css'
import { DockPanel } from './DockPanel.tsx'
import { type DockTab, DockTabs } from './DockTabs.tsx'
import { focusFront, hideDock, leaveView, maximiseDock } from './dockFocus.ts'
import { dockTitle, runningForwards, runningTransfers } from './dockTitles.ts'

const leastHeight = 80
/** Space for the view, top bar and status bar. Must match the dock's maximum height in the CSS. */
const leastView = 344
const keyStep = 24

/** Logs, terminals, forwards and transfers below the views. */
export function Dock() {
  const { items, front, isOpen, isMaximised, height, calls } = useDock(state => state)
  const place = useRef<HTMLElement>(null)
  const [closing, setClosing] = useState<string | null>(null)
  const tabs = useDockTabs()
  const shown = useShownKeys(front)
  useEffect(() => {
    if (calls === 0 || place.current === null) return
    leaveView()
    return focusFront(place.current)
  }, [calls])
  useEffect(() => {
    if (isOpen) clearNews(front)
  }, [front, isOpen])
  const terminals = useTerminals()
  const close = (key: string) => {
    const item = items.find(one => dockKey(one) === key)
    if (item?.kind === 'terminal') setClosing(item.terminal)
    else closeInDock(key)
  }
  const closed = terminals?.find(({ id }) => id === closing)
  return (
    <section ref={place} className={styles.dock} aria-label="Dock" data-dock="">
      {!isMaximised && <Edge height={height} />}
      <div className={styles.bar}>
        <DockTabs tabs={tabs} front={front} onSelect={key => changeDock({ front: key })} onClose={close} />
        <Buttons isMaximised={isMaximised} />
      </div>
      {items.length === 0 && (
        <EmptyState
          title="The dock is empty"
          detail="Select a Pod, then press “l” for logs or “s” for a shell. The dock also shows port forwards and file transfers."
        />
      )}
      {items
        .filter(item => shown.has(dockKey(item)))
        .map(item => (
          <DockPanel key={dockKey(item)} item={item} isFront={dockKey(item) === front} onClose={close} />
        ))}
      {closed !== undefined && (
        <CloseTerminal key={closed.id} terminal={closed} onDone={() => setClosing(null)} />
      )}
    </section>
  )
}

/** Returns the keys of tabs that have been active. Those stay mounted; the rest are not loaded yet. */
function useShownKeys(front: string): ReadonlySet<string> {
  const shown = useRef(new Set<string>())
  if (front !== '') shown.current.add(front)
  return shown.current
}

function useDockTabs(): readonly DockTab[] {
  const items = useDock(state => state.items)
  const news = useDock(state => state.news)
  const terminals = useTerminals()
  const running = {
    forwards: runningForwards(useForwards()),
    transfers: runningTransfers(useTransfers()),
  }
  return items.map(item => {
    const key = dockKey(item)
    return { ...dockTitle(item, terminals, running), key, hasNews: news.has(key) }
  })
}

function Buttons({ isMaximised }: { readonly isMaximised: boolean }) {
  return (
    <div className={styles.buttons}>
      <Button
        look="quiet"
        label={isMaximised ? 'Restore dock' : 'Maximize dock'}
        isPressed={isMaximised}
        onPress={maximiseDock}
      >
        <Icon name={isMaximised ? 'chevronDown' : 'chevronUp'} />
      </Button>
      <Button look="quiet" label="Hide dock" onPress={hideDock}>
        <Icon name="close" />
      </Button>
    </div>
  )
}

/** Resizes the dock by dragging or with the arrow keys. */
function Edge({ height }: { readonly height: number }) {
  const most = () => Math.max(Math.round(window.innerHeight / 2), window.innerHeight - leastView)
  const set = (wanted: number) =>
    changeDock({ height: Math.round(Math.min(most(), Math.max(leastHeight, wanted))) })
  const onPointerMove = (event: PointerEvent) => {
    if (!event.currentTarget.hasPointerCapture(event.pointerId)) return
    const bottom = event.currentTarget.parentElement?.getBoundingClientRect().bottom
    if (bottom !== undefined) set(bottom - event.clientY)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return
    if (event.key === 'ArrowUp') set(height + keyStep)
    else if (event.key === 'ArrowDown') set(height - keyStep)
    else return
    event.preventDefault()
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: a movable separator cannot be an <hr>
    <div
      className={styles.edge}
      role="separator"
      aria-label="Resize dock"
      aria-orientation="horizontal"
      aria-valuenow={height}
      aria-valuemin={leastHeight}
      aria-valuemax={most()}
      tabIndex={0}
      onPointerDown={event => event.currentTarget.setPointerCapture(event.pointerId)}
      onPointerMove={onPointerMove}
      onKeyDown={onKeyDown}
    />
  )
}
