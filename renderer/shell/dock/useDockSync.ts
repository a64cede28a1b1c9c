import { useEffect, useRef } from 'react'
import {
  currentDock,
  type DockState,
  markUnread,
  openInDock,
  restoreDock,
  subscribeToDock,
  syncTerminalTabs,
  updateDock,
} from '#renderer/components/panels/dock.ts'
import { type DockItem, dockKey } from '#renderer/components/panels/dockItems.ts'
import { useForwards, useTerminals, useTransfers } from '#renderer/platform/live/index.ts'
import { parseAddress, urlFor } from '#renderer/routing/index.ts'
import type { WindowLayout } from '#shared/ipc/index.ts'
import { onLayoutRepaired, saveLayout, saveOnChange, useSavedLayout } from '../windowLayout.ts'
import { type DockStreams, findTabsWithActivity } from './dockActivity.ts'

/** Syncs the dock with the main process's sessions and with the saved layout. */
export function useDockSync(): void {
  const terminals = useTerminals()
  const forwards = useForwards()
  const transfers = useTransfers()
  useEffect(() => {
    if (terminals !== null) syncTerminalTabs(terminals.map(({ id }) => id))
  }, [terminals])
  const previous = useRef<DockStreams>({ terminals: null, forwards: null, transfers: null })
  useEffect(() => {
    const current = { terminals, forwards, transfers }
    for (const key of findTabsWithActivity(previous.current, current)) markUnread(key)
    previous.current = current
  }, [terminals, forwards, transfers])
  usePersistDock()
}

function usePersistDock(): void {
  const saved = useSavedLayout()?.dock
  const isRestored = useRef(false)
  const isLoaded = saved !== undefined
  useEffect(() => {
    if (saved === undefined || isRestored.current) return
    isRestored.current = true
    restoreSavedDock(saved, false)
  }, [saved])
  const hasTerminals = (useTerminals()?.length ?? 0) > 0
  const shouldReopen = useRef<boolean | null>(null)
  if (saved !== undefined) shouldReopen.current ??= saved.isOpen
  useEffect(() => {
    // Reopen the dock after a page reload if its terminals are still running.
    if (isLoaded && hasTerminals && shouldReopen.current === true) updateDock({ isOpen: true })
    if (isLoaded && hasTerminals) shouldReopen.current = false
  }, [isLoaded, hasTerminals])
  useEffect(() => {
    if (!isLoaded) return
    let lastSaved = JSON.stringify(toSavedDock(currentDock()))
    const unsubscribeDock = saveOnChange(subscribeToDock, () => {
      const dock = toSavedDock(currentDock())
      const json = JSON.stringify(dock)
      if (json === lastSaved) return
      lastSaved = json
      saveLayout({ dock })
    })
    const unsubscribeRepair = onLayoutRepaired(({ dock }) => {
      lastSaved = JSON.stringify(dock)
      restoreSavedDock(dock, currentDock().isOpen)
    })
    return () => {
      unsubscribeDock()
      unsubscribeRepair()
    }
  }, [isLoaded])
}

function restoreSavedDock(saved: WindowLayout['dock'], keepOpen: boolean): void {
  const items = saved.logs.flatMap(({ address, title }) => parseLogItem(address, title))
  restoreDock({ items, isOpen: keepOpen || (saved.isOpen && items.length > 0), height: saved.height })
}

function toSavedDock({ items, isOpen, height }: DockState) {
  const logs = items.flatMap(item =>
    item.kind === 'logs' ? [{ address: urlFor.logs(item.context, item.target), title: item.title }] : [],
  )
  return { isOpen, height: Math.round(height), logs }
}

function parseLogItem(url: string, title: string): readonly DockItem[] {
  const address = parseAddress(url)
  return address?.view === 'logs'
    ? [{ kind: 'logs', context: address.context, target: address.place.target, title }]
    : []
}

/** Opens a dock tab. For `terminal`, opens the active terminal or else the most recent one. */
export function showInDock(kind: 'forwards' | 'transfers' | 'runs' | 'terminal'): void {
  if (kind !== 'terminal') {
    openInDock({ kind })
    return
  }
  const { items, activeKey } = currentDock()
  const terminals = items.filter(item => item.kind === 'terminal')
  const item = terminals.find(terminal => dockKey(terminal) === activeKey) ?? terminals.at(-1)
  if (item !== undefined) openInDock(item)
}
