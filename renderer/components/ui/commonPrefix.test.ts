import { expect, it } from 'vitest'
import { commonPrefix } from './commonPrefix.ts'

it.each([
  [['/home/me/a', '/home/me/ab'], '/home/me/a'],
  [['/a/', '/b/'], '/'],
  [['x'], 'x'],
  [[], ''],
])('the common prefix of %j is %j', (texts, expected) => expect(commonPrefix(texts)).toBe(expected))
