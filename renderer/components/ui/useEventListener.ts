import { useEffect } from 'react'
import { useLatest } from './useLatest.ts'

/** Listens to an event of the window or document with the latest listener. A null target disables it. */
export function useEventListener<Type extends keyof WindowEventMap>(
  target: EventTarget | null,
  type: Type,
  listener: (event: WindowEventMap[Type]) => unknown,
  { capture = false } = {},
): void {
  const latest = useLatest(listener)
  useEffect(() => {
    const onEvent = (event: Event) => void latest.current(event as WindowEventMap[Type])
    target?.addEventListener(type, onEvent, capture)
    return () => target?.removeEventListener(type, onEvent, capture)
  }, [target, type, capture])
}
