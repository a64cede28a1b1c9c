import { useEffect, useMemo } from 'react'
import { create } from 'zustand'
import { layoutOf, type WindowLayout } from '../../shared/ipc/index.ts'
import { engine } from '../bridge/index.ts'
import { errorBody, useSettings, useStream } from '../live/index.ts'
import { announce } from '../ui/index.ts'

const windowIndex = create<number | null>()(() => null)
const pageKey = 'gatehouse.page'
let page: string | undefined

/** The ID is in sessionStorage only between two loads, because a duplicated tab gets a copy of that storage. */
function takePageId(): string {
  const id = sessionStorage.getItem(pageKey) ?? crypto.randomUUID()
  sessionStorage.removeItem(pageKey)
  window.addEventListener('pagehide', () => sessionStorage.setItem(pageKey, id))
  window.addEventListener('pageshow', () => sessionStorage.removeItem(pageKey))
  return id
}

/** Holds the index under which this window saves its layout. */
export function useWindowIndex(): void {
  page ??= takePageId()
  const { value } = useStream('host.window', { page })
  useEffect(() => windowIndex.setState(value, true), [value])
}

/** The saved tabs and dock of this window; null while they load. */
export function useSavedLayout(): WindowLayout | null {
  const settings = useSettings()
  const index = windowIndex()
  return useMemo(
    () => (settings === null || index === null ? null : layoutOf(settings, index)),
    [settings, index],
  )
}

export function saveLayout(layout: Partial<WindowLayout>): void {
  const index = windowIndex.getState()
  if (index === null) return
  engine
    .call('settings.saveLayout', { window: index, ...layout })
    .catch((error: unknown) => announce(errorBody(error).message))
}
