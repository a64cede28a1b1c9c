import { useEffect, useState } from 'react'
import { useEventListener } from '#renderer/components/ui/index.ts'
import { useIsViewActive, useStream } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Contract, ParamsOf, StreamName, ValueOf } from '#shared/ipc/index.ts'

/** Keep updating for a while after the view is hidden, because users often return quickly. */
const gracePeriodMs = 30_000

/** Returns true while the view is active and the page is visible, and for a grace period afterward. */
export function useIsRecentlyVisible(): boolean {
  const isActive = useIsViewActive()
  const [isPageVisible, setIsPageVisible] = useState(() => !document.hidden)
  const [isInGracePeriod, setIsInGracePeriod] = useState(true)
  useEventListener(document, 'visibilitychange', () => setIsPageVisible(!document.hidden))
  const isVisible = isActive && isPageVisible
  useEffect(() => {
    if (isVisible) {
      setIsInGracePeriod(true)
      return
    }
    const timer = setTimeout(() => setIsInGracePeriod(false), gracePeriodMs)
    return () => clearTimeout(timer)
  }, [isVisible])
  return isVisible || isInGracePeriod
}

/** Subscribes to an expensive stream only while the view is visible. Keeps the last value while hidden. */
export function useVisibleStream<S extends StreamName>(
  name: S,
  params: ParamsOf<Contract[S]> | null,
): { readonly value: ValueOf<Contract[S]> | null; readonly error: AppErrorBody | null } {
  const isVisible = useIsRecentlyVisible()
  const { value, error } = useStream(name, isVisible ? params : null)
  const key = JSON.stringify(params)
  const [last, setLast] = useState<{ readonly key: string; readonly value: ValueOf<Contract[S]> } | null>(
    null,
  )
  useEffect(() => {
    if (value !== null) setLast({ key, value })
  }, [key, value])
  return { value: value ?? (last?.key === key ? last.value : null), error }
}
