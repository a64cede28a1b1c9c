import { useEffect, useState } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'

const settleMillis = 80

/** Returns the paths on the backend's file system that start with the prefix. */
export function usePathCompletions(typed: string): readonly string[] {
  const [found, setFound] = useState<readonly string[]>([])
  useEffect(() => {
    if (typed.trim() === '') {
      setFound([])
      return
    }
    const controller = new AbortController()
    const timer = setTimeout(() => {
      // Ignore errors, because completions are optional.
      engine
        .call('snapshots.completePath', { prefix: typed }, controller.signal)
        .then(setFound, () => setFound([]))
    }, settleMillis)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [typed])
  return found
}
