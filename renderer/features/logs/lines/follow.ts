import { assertNever } from '#shared/errors/index.ts'

/**
 * `following`: scrolls to new lines as they arrive.
 * `scrolledUp`: scrolling back to the end resumes following.
 * `paused`: does not follow until the user explicitly resumes.
 */
export type FollowMode = 'following' | 'scrolledUp' | 'paused'

export type FollowEvent =
  /** The user scrolled up, moved the cursor, selected a line or jumped to a match. */
  | 'scrollUp'
  /** The user scrolled down to the end. */
  | 'reachedEnd'
  /** The user jumped to the end. */
  | 'toEnd'
  | 'togglePause'

export function getNextMode(mode: FollowMode, event: FollowEvent): FollowMode {
  switch (event) {
    case 'scrollUp':
      return mode === 'following' ? 'scrolledUp' : mode
    case 'reachedEnd':
      return mode === 'paused' ? 'paused' : 'following'
    case 'toEnd':
      return 'following'
    case 'togglePause':
      return mode === 'following' ? 'paused' : 'following'
    default:
      return assertNever(event)
  }
}
