import { useSyncExternalStore } from 'react'

/** Returns whether the window is at least `pixels` wide. Updates on resize. */
export function useMinWidth(pixels: number): boolean {
  return useSyncExternalStore(
    onChange => {
      window.addEventListener('resize', onChange)
      return () => window.removeEventListener('resize', onChange)
    },
    () => window.innerWidth >= pixels,
  )
}
