/** Returns the row index that a navigation key moves to, or null for other keys. */
export function getRowForKey(key: string, index: number, count: number): number | null {
  if (count === 0) return null
  const last = count - 1
  switch (key) {
    case 'ArrowDown':
    case 'nextRow':
      return Math.min(last, index + 1)
    case 'ArrowUp':
    case 'previousRow':
      return Math.max(0, index - 1)
    case 'PageDown':
      return Math.min(last, index + 10)
    case 'PageUp':
      return Math.max(0, index - 10)
    case 'Home':
    case 'firstRow':
      return 0
    case 'End':
    case 'lastRow':
      return last
    default:
      return null
  }
}
