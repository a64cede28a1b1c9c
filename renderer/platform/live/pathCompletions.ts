import { useEffect, useState } from 'react'
import { engine } from '#renderer/platform/bridge/index.ts'

const debounceMs = 80

/** Returns the paths on the backend's file system that start with the prefix. */
export function usePathCompletions(prefix: string): readonly string[] {
  const [completions, setCompletions] = useState<readonly string[]>([])
  useEffect(() => {
    if (prefix.trim() === '') {
      setCompletions([])
      return
    }
    const controller = new AbortController()
    const timer = setTimeout(() => {
      // Ignore errors, because completions are optional.
      engine
        .call('snapshots.completePath', { prefix }, controller.signal)
        .then(setCompletions, () => setCompletions([]))
    }, debounceMs)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [prefix])
  return completions
}
