import { assertNever } from '#shared/errors/index.ts'

/**
 * `following`: scrolls to new lines as they arrive.
 * `reading`: the user scrolled up. Scrolling back to the end resumes following.
 * `paused`: does not follow until the user explicitly resumes.
 */
export type Reading = 'following' | 'reading' | 'paused'

export type ReadingEvent =
  /** The user scrolled up, moved the cursor, selected a line or jumped to a match. */
  | 'left'
  /** The user scrolled down to the end. */
  | 'cameToEnd'
  /** The user jumped to the end. */
  | 'toEnd'
  /** The user toggled pause. */
  | 'pause'

export function afterEvent(reading: Reading, event: ReadingEvent): Reading {
  switch (event) {
    case 'left':
      return reading === 'following' ? 'reading' : reading
    case 'cameToEnd':
      return reading === 'paused' ? 'paused' : 'following'
    case 'toEnd':
      return 'following'
    case 'pause':
      return reading === 'following' ? 'paused' : 'following'
    default:
      return assertNever(event)
  }
}
