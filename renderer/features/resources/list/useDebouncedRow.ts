import { useEffect, useRef, useState } from 'react'
import type { Row } from '#shared/ipc/index.ts'

/** Shorter than a deliberate key press, longer than key repeat. */
const debounceMs = 120

/** Debounces the active row, skipping the rows passed while a key is held down. */
export function useDebouncedRow(row: Row | undefined): Row | undefined {
  const [settled, setSettled] = useState(row)
  const movedAt = useRef(0)
  const lastKey = useRef(row?.key)
  useEffect(() => {
    const now = performance.now()
    const msSinceMove = now - movedAt.current
    if (row?.key !== lastKey.current) movedAt.current = now
    lastKey.current = row?.key
    if (msSinceMove >= debounceMs) return setSettled(row)
    const timer = setTimeout(() => setSettled(row), debounceMs)
    return () => clearTimeout(timer)
  }, [row])
  return settled
}
