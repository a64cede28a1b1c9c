import { useSyncExternalStore } from 'react'

/** Returns whether the window is at least `pixels` wide. Updates on resize. */
export function useIsWider(pixels: number): boolean {
  return useSyncExternalStore(
    changed => {
      window.addEventListener('resize', changed)
      return () => window.removeEventListener('resize', changed)
    },
    () => window.innerWidth >= pixels,
  )
}
