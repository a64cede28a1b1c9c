import { useEffect } from 'react'
import { useLatest } from './useLatest.ts'

type EventMap = WindowEventMap & DocumentEventMap

/** Listens to an event of the window or document with the latest listener. A null target disables it. */
export function useEventListener<Type extends keyof EventMap>(
  target: EventTarget | null,
  type: Type,
  listener: (event: EventMap[Type]) => unknown,
  { capture = false } = {},
): void {
  const latest = useLatest(listener)
  useEffect(() => {
    const onEvent = (event: Event) => void latest.current(event as EventMap[Type])
    target?.addEventListener(type, onEvent, capture)
    return () => target?.removeEventListener(type, onEvent, capture)
  }, [target, type, capture])
}
