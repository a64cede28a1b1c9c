import { type RefObject, useRef } from 'react'

/** A ref to the value from the latest render, for callbacks that outlive a render. */
export function useLatest<T>(value: T): RefObject<T> {
  const ref = useRef(value)
  ref.current = value
  return ref
}

/** Keeps the previous value while the next one loads. */
export function useLastLoaded<T>(value: T | null): T | null {
  const last = useRef(value)
  last.current = value ?? last.current
  return last.current
}
