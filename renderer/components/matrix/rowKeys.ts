import { getTargetIndex } from '#renderer/components/table/cursor.ts'

/** Returns the row index that a navigation key moves to, or null for other keys. */
export function getRowForKey(key: string, index: number, count: number): number | null {
  const target = getTargetIndex(key, index, 10, count)
  return target === null || count === 0 ? null : Math.max(0, Math.min(count - 1, target))
}

/** Like `getRowForKey`, but leaves Page Up and Page Down to the browser. */
export function stepIndex(key: string, index: number, count: number): number | null {
  return key.startsWith('Page') ? null : getRowForKey(key, index, count)
}
