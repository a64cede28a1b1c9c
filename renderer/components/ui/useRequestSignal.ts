import { useCallback, useEffect, useRef } from 'react'

/** Returns a function that aborts the previous request and creates a new signal. Aborts on unmount. */
export function useRequestSignal(): () => AbortSignal {
  const controller = useRef<AbortController>(null)
  useEffect(() => () => controller.current?.abort(), [])
  return useCallback(() => {
    controller.current?.abort()
    controller.current = new AbortController()
    return controller.current.signal
  }, [])
}
