import { useEffect, useState } from 'react'

/** Returns true once `delayMs` has passed since mount. Use it to avoid flashing a loading indicator. */
export function useLater(milliseconds: number): boolean {
  const [isLater, setIsLater] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => setIsLater(true), milliseconds)
    return () => clearTimeout(timer)
  }, [milliseconds])
  return isLater
}
