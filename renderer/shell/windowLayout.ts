import { useEffect, useMemo } from 'react'
import { create } from 'zustand'
import { announceError } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useSettings, useSettingsProblem, useStream } from '#renderer/platform/live/index.ts'
import { layoutOf, type WindowLayout } from '#shared/ipc/index.ts'
import { LayoutGuard } from './layoutGuard.ts'

const windowIndexStore = create<number | null>()(() => null)
const pageIdKey = 'gatehouse.page'
let pageId: string | undefined

const repairListeners = new Set<(layout: WindowLayout) => void>()

// After the settings file is repaired, reload it on a new stream, because the shared one may be stale.
const saveGuard = new LayoutGuard(onRead => {
  const stream = engine.openStream(
    'settings.get',
    {},
    {
      value: settings => {
        stream.close()
        onRead()
        const index = windowIndexStore.getState()
        if (index !== null) for (const listener of repairListeners) listener(layoutOf(settings, index))
      },
    },
  )
  return () => stream.close()
})

/** Calls the listener with the saved layout after the settings file is repaired. */
export function onLayoutRepaired(listener: (layout: WindowLayout) => void): () => void {
  repairListeners.add(listener)
  return () => repairListeners.delete(listener)
}

/** Stores the ID in sessionStorage only during a reload, so duplicated tabs do not inherit it. */
function initPageId(): string {
  const id = sessionStorage.getItem(pageIdKey) ?? crypto.randomUUID()
  sessionStorage.removeItem(pageIdKey)
  window.addEventListener('pagehide', () => sessionStorage.setItem(pageIdKey, id))
  window.addEventListener('pageshow', () => sessionStorage.removeItem(pageIdKey))
  return id
}

/** Tracks the index under which this window saves its layout. */
export function useSyncWindowIndex(): void {
  pageId ??= initPageId()
  const { value } = useStream('host.window', { page: pageId })
  useEffect(() => windowIndexStore.setState(value, true), [value])
  const problem = useSettingsProblem()
  useEffect(() => saveGuard.onProblemChange(problem?.reason), [problem])
}

/** The saved tabs and dock of this window; null while they load. */
export function useSavedLayout(): WindowLayout | null {
  const settings = useSettings()
  const index = windowIndexStore()
  return useMemo(
    () => (settings === null || index === null ? null : layoutOf(settings, index)),
    [settings, index],
  )
}

export function saveLayout(layout: Partial<WindowLayout>): void {
  const index = windowIndexStore.getState()
  if (index === null || !saveGuard.canSave) return
  engine.call('settings.saveLayout', { window: index, ...layout }).catch(announceError)
}

const saveDebounceMs = 800

/** Saves shortly after a store changes, and before the window closes. Returns an unsubscribe function. */
export function saveOnChange(subscribe: (listener: () => void) => () => void, save: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const flush = () => {
    clearTimeout(timer)
    if (timer !== undefined) save()
    timer = undefined
  }
  const unsubscribe = subscribe(() => {
    clearTimeout(timer)
    timer = setTimeout(flush, saveDebounceMs)
  })
  window.addEventListener('pagehide', flush)
  return () => {
    clearTimeout(timer)
    unsubscribe()
    window.removeEventListener('pagehide', flush)
  }
}
