/** A scroll position, expressed as the line at the top edge of the viewport. */
export interface Position {
  readonly index: number
  /** The number of the line's pixels that are above the top edge. */
  readonly offset: number
}

export const startPosition: Position = { index: 0, offset: 0 }

/**
 * Moves a position by a number of pixels.
 * @param heightAt returns a line's height, or an estimate if it has not been rendered
 */
export function moveBy(
  position: Position,
  pixels: number,
  lineCount: number,
  heightAt: (index: number) => number,
): Position {
  let { index } = position
  let offset = position.offset + pixels
  while (offset < 0 && index > 0) {
    index -= 1
    offset += heightAt(index)
  }
  if (index === 0 && offset < 0) return startPosition
  while (index < lineCount - 1 && offset >= heightAt(index)) {
    offset -= heightAt(index)
    index += 1
  }
  return { index, offset: Math.min(offset, Math.max(0, heightAt(index) - 1)) }
}

/** Returns the nearest position at which a line is fully visible. `viewport` is a height in pixels. */
export function revealLine(
  position: Position,
  index: number,
  viewport: number,
  heightAt: (index: number) => number,
): Position {
  if (index <= position.index) return { index, offset: 0 }
  let bottom = -position.offset
  for (let i = position.index; i <= index; i++) {
    bottom += heightAt(i)
    if (i - position.index > viewport) return alignBottom(index, viewport, heightAt)
  }
  return bottom <= viewport ? position : alignBottom(index, viewport, heightAt)
}

/** Returns the position that aligns a line with the bottom edge. */
export function alignBottom(index: number, viewport: number, heightAt: (index: number) => number): Position {
  let topIndex = index
  let height = heightAt(index)
  while (height < viewport && topIndex > 0) {
    topIndex -= 1
    height += heightAt(topIndex)
  }
  return { index: topIndex, offset: Math.max(0, Math.min(height - viewport, heightAt(topIndex) - 1)) }
}

/** Converts a position to a scroll offset, assuming that every line is `rowHeight` pixels high. */
export function toScrollTop(
  position: Position,
  rowHeight: number,
  heightAt: (index: number) => number,
): number {
  return (position.index + position.offset / heightAt(position.index)) * rowHeight
}

/** The inverse of `toScrollTop`. */
export function fromScrollTop(
  scrollTop: number,
  rowHeight: number,
  lineCount: number,
  heightAt: (index: number) => number,
): Position {
  const fractionalIndex = Math.max(0, Math.min(lineCount - 1, scrollTop / rowHeight))
  const index = Math.max(0, Math.floor(fractionalIndex + 1e-6))
  return { index, offset: Math.max(0, fractionalIndex - index) * heightAt(index) }
}
