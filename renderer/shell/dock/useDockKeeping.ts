import { useEffect, useRef } from 'react'
import {
  changeDock,
  currentDock,
  type DockState,
  followDock,
  noteNews,
  openInDock,
  restoreDock,
  showTerminals,
} from '#renderer/components/panels/dock.ts'
import { type DockItem, dockKey } from '#renderer/components/panels/dockItems.ts'
import { useForwards, useTerminals, useTransfers } from '#renderer/platform/live/index.ts'
import { addressOf, parseAddress } from '#renderer/routing/index.ts'
import type { WindowLayout } from '#shared/ipc/index.ts'
import { onLayoutRepaired, saveLayout, useSavedLayout } from '../windowLayout.ts'
import { type DockStreams, dockNews } from './dockNews.ts'

const saveDelay = 800

/** Syncs the dock with the main process's sessions and with the saved layout. */
export function useDockKeeping(): void {
  const terminals = useTerminals()
  const forwards = useForwards()
  const transfers = useTransfers()
  useEffect(() => {
    if (terminals !== null) showTerminals(terminals.map(({ id }) => id))
  }, [terminals])
  const before = useRef<DockStreams>({ terminals: null, forwards: null, transfers: null })
  useEffect(() => {
    const now = { terminals, forwards, transfers }
    for (const key of dockNews(before.current, now)) noteNews(key)
    before.current = now
  }, [terminals, forwards, transfers])
  useWrittenDock()
}

function useWrittenDock(): void {
  const kept = useSavedLayout()?.dock
  const isKept = useRef(false)
  const isThere = kept !== undefined
  useEffect(() => {
    if (kept === undefined || isKept.current) return
    isKept.current = true
    addSavedDock(kept, false)
  }, [kept])
  const hasTerminals = (useTerminals()?.length ?? 0) > 0
  const wasOpen = useRef<boolean | null>(null)
  if (kept !== undefined) wasOpen.current ??= kept.isOpen
  useEffect(() => {
    // Reopen the dock after a page reload if its terminals are still running.
    if (isThere && hasTerminals && wasOpen.current === true) changeDock({ isOpen: true })
    if (isThere && hasTerminals) wasOpen.current = false
  }, [isThere, hasTerminals])
  useEffect(() => {
    if (!isThere) return
    let timer: ReturnType<typeof setTimeout> | undefined
    let written = JSON.stringify(writable(currentDock()))
    const save = () => {
      timer = undefined
      const dock = writable(currentDock())
      const text = JSON.stringify(dock)
      if (text === written) return
      written = text
      saveLayout({ dock })
    }
    const saveNow = () => {
      clearTimeout(timer)
      if (timer !== undefined) save()
    }
    const unfollow = followDock(() => {
      clearTimeout(timer)
      timer = setTimeout(save, saveDelay)
    })
    const unsubscribe = onLayoutRepaired(({ dock }) => {
      written = JSON.stringify(dock)
      addSavedDock(dock, currentDock().isOpen)
    })
    window.addEventListener('pagehide', saveNow)
    return () => {
      clearTimeout(timer)
      unfollow()
      unsubscribe()
      window.removeEventListener('pagehide', saveNow)
    }
  }, [isThere])
}

function addSavedDock(saved: WindowLayout['dock'], staysOpen: boolean): void {
  const items = saved.logs.flatMap(({ address, title }) => logsAt(address, title))
  restoreDock({ items, isOpen: staysOpen || (saved.isOpen && items.length > 0), height: saved.height })
}

function writable({ items, isOpen, height }: DockState) {
  const logs = items.flatMap(item =>
    item.kind === 'logs' ? [{ address: addressOf.logs(item.context, item.target), title: item.title }] : [],
  )
  return { isOpen, height: Math.round(height), logs }
}

function logsAt(text: string, title: string): readonly DockItem[] {
  const address = parseAddress(text)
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
  const { items, front } = currentDock()
  const terminals = items.filter(item => item.kind === 'terminal')
  const item = terminals.find(one => dockKey(one) === front) ?? terminals.at(-1)
  if (item !== undefined) openInDock(item)
}
