import { expect, it, vi } from 'vitest'
import { type KeyPress, shortcutKey } from './keyEvents.ts'
import { chordOf, getBoundAction } from './keymap.ts'

it.each([
  ['Russian', { key: 'л', code: 'KeyK' }, 'k'],
  ['Greek with Shift', { key: 'Ψ', code: 'KeyC', shiftKey: true }, 'c'],
  ['AZERTY digit', { key: '&', code: 'Digit1' }, '1'],
  ['AZERTY undo', { key: 'z', code: 'KeyW' }, 'z'],
  ['AZERTY AltGr', { key: '#', code: 'Digit3', altKey: true }, '#'],
  ['Dvorak comma', { key: ',', code: 'KeyW' }, ','],
  ['named key', { key: 'Enter', code: 'Enter' }, 'Enter'],
])('finds the shortcut key: %s', (_layout, event, expected) => {
  expect(shortcutKey(event)).toBe(expected)
})

it.each([
  ['MacIntel', null],
  ['Win32', 'Mod K'],
])('uses the platform’s primary modifier as Mod on %s', (platform, chord) => {
  vi.stubGlobal('navigator', { platform })
  expect(chordOf({ key: 'k', code: 'KeyK', ctrlKey: true } as KeyPress)).toBe(chord)
  expect(
    getBoundAction({ key: 'k', code: 'KeyK', [platform === 'MacIntel' ? 'metaKey' : 'ctrlKey']: true }),
  ).toBe('palette')
})
