import { useEffect, useState } from 'react'

/** Returns true once `delayMs` has passed since mount. Use it to avoid flashing a loading indicator. */
export function useDelay(delayMs: number): boolean {
  const [hasElapsed, setHasElapsed] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => setHasElapsed(true), delayMs)
    return () => clearTimeout(timer)
  }, [delayMs])
  return hasElapsed
}
