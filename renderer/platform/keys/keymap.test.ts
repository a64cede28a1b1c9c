import { describe, expect, it, test, vi } from 'vitest'
import {
  chordOf,
  findConflict,
  getBoundAction,
  getBoundKeys,
  getKeyHintOverrides,
  isReserved,
} from './keymap.ts'
import { shortcutGroups } from './shortcuts.ts'

vi.stubGlobal('navigator', { platform: 'Linux x86_64' })

const baseEvent = { code: '', ctrlKey: false, metaKey: false, altKey: false, shiftKey: false }
const allShortcuts = shortcutGroups.flatMap(group => group.shortcuts)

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
  ])('converts %j to %s', (event, expected) => expect(chordOf({ ...baseEvent, ...event })).toBe(expected))
})

test('has no duplicate default keys', () => {
  const keys = allShortcuts.flatMap(shortcut => shortcut.keys)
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
])('maps the key event %j to the default action %s', (event, action) =>
  expect(getBoundAction(event, {})).toBe(action),
)

test('a rebound action responds to its new keys only', () => {
  const overrides = { yaml: ['v', 'Mod Y'], palette: [':'] }
  expect(getBoundAction({ key: 'v' }, overrides)).toBe('yaml')
  expect(getBoundAction({ key: 'y', code: 'KeyY', ctrlKey: true }, overrides)).toBe('yaml')
  expect(getBoundAction({ key: 'y' }, overrides)).toBeNull()
  expect(getBoundAction({ key: 'k', code: 'KeyK', ctrlKey: true }, overrides)).toBeNull()
  expect(getBoundAction({ key: ':' }, overrides)).toBe('palette')
})

test("an action can be rebound to another action's key", () => {
  const overrides = { tree: ['y'], yaml: [] }
  expect(getBoundAction({ key: 'y' }, overrides)).toBe('tree')
  expect(getBoundAction({ key: 't' }, overrides)).toBeNull()
})

test('hints show the overridden keys', () => {
  expect([...getKeyHintOverrides({ yaml: ['v'], tree: [] })]).toEqual([
    ['y', 'v'],
    ['t', ''],
  ])
})

test('finds conflicting shortcuts, including those bound to a range of digits', () => {
  expect(findConflict('t', 'yaml', {})?.id).toBe('tree')
  expect(findConflict('t', 'yaml', { tree: ['x'] })).toBeNull()
  expect(findConflict('Mod 3', 'yaml', {})?.description).toBe('Switch to an open context')
  expect(findConflict('4', 'yaml', {})?.id).toBeNull()
  expect(findConflict('9', 'yaml', {})).toBeNull()
  expect(findConflict('y', 'yaml', {})).toBeNull()
})

test('recognizes chords that browsers reserve', () => {
  expect(['Mod T', 'Mod W', 'F5', 'Tab'].every(isReserved)).toBe(true)
  expect(['Mod K', 't', 'Alt W'].some(isReserved)).toBe(false)
})

test('ignores Object.prototype properties in the overrides', () => {
  expect(getBoundKeys({ id: 'constructor', keys: ['a'], description: '' }, {})).toEqual(['a'])
})
