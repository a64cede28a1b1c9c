/** Returns the row index that a navigation key or command (such as `nextRow`) moves to, or null. */
export function getRowForKey(key: string, index: number, count: number): number | null {
  const target = getUnclampedRow(key, index, 10, count)
  return target === null || count === 0 ? null : Math.max(0, Math.min(count - 1, target))
}

/** Like `getRowForKey`, but leaves Page Up and Page Down to the browser. */
export function getRowForStepKey(key: string, index: number, count: number): number | null {
  return key.startsWith('Page') ? null : getRowForKey(key, index, count)
}

/** Like `getRowForKey`, but with a custom page size. The result may be out of range. */
export function getUnclampedRow(
  key: string,
  index: number,
  pageSize: number,
  rowCount: number,
): number | null {
  switch (key) {
    case 'ArrowDown':
    case 'nextRow':
      return index + 1
    case 'ArrowUp':
    case 'previousRow':
      return index - 1
    case 'PageDown':
      return index + pageSize
    case 'PageUp':
      return index - pageSize
    case 'Home':
    case 'firstRow':
      return 0
    case 'End':
    case 'lastRow':
      return rowCount - 1
    default:
      return null
  }
}
