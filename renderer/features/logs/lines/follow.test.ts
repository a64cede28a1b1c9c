import { describe, expect, it } from 'vitest'
import { type FollowEvent, type FollowMode, getNextMode } from './follow.ts'

describe('getNextMode', () => {
  it.each<[string, FollowMode, readonly FollowEvent[], FollowMode]>([
    ['stops following when the user scrolls up', 'following', ['scrollUp'], 'scrolledUp'],
    ['resumes when the user scrolls to the end', 'following', ['scrollUp', 'reachedEnd'], 'following'],
    ['stays paused while scrolling', 'following', ['togglePause', 'scrollUp', 'reachedEnd'], 'paused'],
    ['resumes when pause is toggled off', 'following', ['togglePause', 'togglePause'], 'following'],
    ['resumes when the user jumps to the end', 'paused', ['toEnd'], 'following'],
    ['resumes on the pause key after scrolling up', 'scrolledUp', ['togglePause'], 'following'],
    ['keeps following if already at the end', 'following', ['reachedEnd', 'toEnd'], 'following'],
  ])('%s', (_title, initialMode, events, expectedMode) => {
    expect(events.reduce(getNextMode, initialMode)).toBe(expectedMode)
  })
})
