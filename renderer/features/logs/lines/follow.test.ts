import { describe, expect, it } from 'vitest'
import { type FollowEvent, type FollowMode, getNextMode } from './follow.ts'

describe('getNextMode', () => {
  it.each<[string, FollowMode, readonly FollowEvent[], FollowMode]>([
    ['stops following when the user scrolls up', 'following', ['left'], 'reading'],
    ['resumes when the user scrolls to the end', 'following', ['left', 'reachedEnd'], 'following'],
    ['stays paused while scrolling', 'following', ['pause', 'left', 'reachedEnd'], 'paused'],
    ['resumes when pause is toggled off', 'following', ['pause', 'pause'], 'following'],
    ['resumes when the user jumps to the end', 'paused', ['toEnd'], 'following'],
    ['resumes on the pause key after scrolling up', 'reading', ['pause'], 'following'],
    ['keeps following if already at the end', 'following', ['reachedEnd', 'toEnd'], 'following'],
  ])('%s', (_rule, from, events, to) => {
    expect(events.reduce(getNextMode, from)).toBe(to)
  })
})
