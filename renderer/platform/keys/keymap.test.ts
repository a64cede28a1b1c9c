import { describe, expect, it, test, vi } from 'vitest'
import { actionOf, chordOf, holderOf, isReserved, keysOf, shownKeysOf } from './keymap.ts'
import { shortcutGroups } from './shortcuts.ts'

vi.stubGlobal('navigator', { platform: 'Linux x86_64' })

const plain = { code: '', ctrlKey: false, metaKey: false, altKey: false, shiftKey: false }
const all = shortcutGroups.flatMap(group => group.shortcuts)

describe('chordOf', () => {
  it.each([
    [{ key: 'j' }, 'j'],
    [{ key: 'G', shiftKey: true }, 'G'],
    [{ key: '?', shiftKey: true }, '?'],
    [{ key: 'k', code: 'KeyK', ctrlKey: true }, 'Mod K'],
    [{ key: 'k', code: 'KeyK', metaKey: true }, 'Mod K'],
    [{ key: '∑', code: 'KeyW', altKey: true }, 'Alt W'],
    [{ key: 'P', code: 'KeyP', ctrlKey: true, shiftKey: true }, 'Mod Shift P'],
    [{ key: ' ' }, 'Space'],
    [{ key: 'ArrowDown', shiftKey: true }, 'Shift ↓'],
    [{ key: 'Control', ctrlKey: true }, null],
  ])('converts %j to %s', (event, expected) => expect(chordOf({ ...plain, ...event })).toBe(expected))
})

test('has no duplicate default keys', () => {
  const keys = all.flatMap(({ keys: own }) => own)
  expect(keys.length).toBe(new Set(keys).size)
})

test.each([
  [{ key: 'y' }, 'yaml'],
  [{ key: 'G', shiftKey: true }, 'lastRow'],
  [{ key: 'y', ctrlKey: true }, null],
  [{ key: '∑', code: 'KeyW', altKey: true }, 'closeTab'],
  [{ key: 'M', code: 'KeyM', ctrlKey: true, shiftKey: true }, 'maximiseDock'],
  [{ key: 'л', code: 'KeyK', ctrlKey: true }, 'palette'],
  // Dvorak
  [{ key: 'k', code: 'KeyV', ctrlKey: true }, 'palette'],
  [{ key: 't', code: 'KeyK', ctrlKey: true }, null],
])('%j is bound to %s by default', (event, action) => expect(actionOf(event, {})).toBe(action))

test('a rebound action responds to its new keys only', () => {
  const chosen = { yaml: ['v', 'Mod Y'], palette: [':'] }
  expect(actionOf({ key: 'v' }, chosen)).toBe('yaml')
  expect(actionOf({ key: 'y', code: 'KeyY', ctrlKey: true }, chosen)).toBe('yaml')
  expect(actionOf({ key: 'y' }, chosen)).toBeNull()
  expect(actionOf({ key: 'k', code: 'KeyK', ctrlKey: true }, chosen)).toBeNull()
  expect(actionOf({ key: ':' }, chosen)).toBe('palette')
})

test("an action can be rebound to another action's key", () => {
  const chosen = { tree: ['y'], yaml: [] }
  expect(actionOf({ key: 'y' }, chosen)).toBe('tree')
  expect(actionOf({ key: 't' }, chosen)).toBeNull()
})

test('hints show the overridden keys', () => {
  expect([...shownKeysOf({ yaml: ['v'], tree: [] })]).toEqual([
    ['y', 'v'],
    ['t', ''],
  ])
})

test('finds conflicting shortcuts, including ranges', () => {
  expect(holderOf('t', 'yaml', {})?.id).toBe('tree')
  expect(holderOf('t', 'yaml', { tree: ['x'] })).toBeNull()
  expect(holderOf('Mod 3', 'yaml', {})?.what).toBe('Switch to an open context')
  expect(holderOf('4', 'yaml', {})?.id).toBeNull()
  expect(holderOf('9', 'yaml', {})).toBeNull()
  expect(holderOf('y', 'yaml', {})).toBeNull()
})

test('recognizes chords that browsers reserve', () => {
  expect(['Mod T', 'Mod W', 'F5', 'Tab'].every(isReserved)).toBe(true)
  expect(['Mod K', 't', 'Alt W'].some(isReserved)).toBe(false)
})

test('ignores Object.prototype properties in the overrides', () => {
  expect(keysOf({ id: 'constructor', keys: ['a'], what: '' }, {})).toEqual(['a'])
})
