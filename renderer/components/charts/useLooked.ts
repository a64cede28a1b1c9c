import { useEffect, useState } from 'react'
import { useIsViewActive, useStream } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Contract, ParamsOf, StreamName, ValueOf } from '#shared/ipc/index.ts'

/** Keep updating for a while after the view is hidden, because users often return quickly. */
const lingers = 30_000

/** Returns true while the view is active and the page is visible, and for a grace period afterward. */
export function useIsLooked(): boolean {
  const isActive = useIsViewActive()
  const [isInSight, setIsInSight] = useState(() => !document.hidden)
  const [isLingering, setIsLingering] = useState(true)
  useEffect(() => {
    const look = (): void => setIsInSight(!document.hidden)
    document.addEventListener('visibilitychange', look)
    return () => document.removeEventListener('visibilitychange', look)
  }, [])
  const isLooking = isActive && isInSight
  useEffect(() => {
    if (isLooking) {
      setIsLingering(true)
      return
    }
    const timer = setTimeout(() => setIsLingering(false), lingers)
    return () => clearTimeout(timer)
  }, [isLooking])
  return isLooking || isLingering
}

/** Subscribes to an expensive stream only while the view is visible. Keeps the last value while hidden. */
export function useLooked<S extends StreamName>(
  name: S,
  params: ParamsOf<Contract[S]> | null,
): { readonly value: ValueOf<Contract[S]> | null; readonly error: AppErrorBody | null } {
  const isLooked = useIsLooked()
  const { value, error } = useStream(name, isLooked ? params : null)
  const key = JSON.stringify(params)
  const [last, setLast] = useState<{ readonly key: string; readonly value: ValueOf<Contract[S]> } | null>(
    null,
  )
  useEffect(() => {
    if (value !== null) setLast({ key, value })
  }, [key, value])
  return { value: value ?? (last?.key === key ? last.value : null), error }
}
