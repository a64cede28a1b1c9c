import { expect, it, test, vi } from 'vitest'
import { shortcutGroups } from './shortcuts.ts'
import { shouldBypassTerminal, terminalBypassKeys } from './terminalKeys.ts'

vi.stubGlobal('navigator', { platform: 'Linux x86_64' })

const keyEvent = (overrides: Partial<KeyboardEvent>) =>
  ({
    code: '',
    ctrlKey: false,
    metaKey: false,
    altKey: false,
    shiftKey: false,
    isTrusted: true,
    ...overrides,
  }) as KeyboardEvent

it.each([
  ['Ctrl+K goes to the shell', { key: 'k', code: 'KeyK', ctrlKey: true }, false],
  ['Ctrl+C goes to the shell', { key: 'c', code: 'KeyC', ctrlKey: true }, false],
  ['Esc goes to the shell', { key: 'Escape' }, false],
  ['F6 goes to the shell', { key: 'F6' }, false],
  ['letters go to the shell', { key: 'j' }, false],
  ['Ctrl+Shift+Up (focus view) goes to the app', { key: 'ArrowUp', ctrlKey: true, shiftKey: true }, true],
  ['Ctrl+J (toggle dock) goes to the app', { key: 'j', code: 'KeyJ', ctrlKey: true }, true],
  [
    'Ctrl+Shift+K (command palette) goes to the app',
    { key: 'K', code: 'KeyK', ctrlKey: true, shiftKey: true },
    true,
  ],
  ['Ctrl+3 (switch context) goes to the app', { key: '3', ctrlKey: true }, true],
  ['⌘ chords go to the app', { key: 'k', code: 'KeyK', metaKey: true }, true],
])('in a terminal: %s', (_label, key, expected) => expect(shouldBypassTerminal(keyEvent(key))).toBe(expected))

test('lists every key that bypasses the terminal in the shortcut reference', () => {
  const listedKeys = shortcutGroups.flatMap(({ shortcuts }) => shortcuts.flatMap(({ keys }) => keys))
  for (const key of terminalBypassKeys)
    expect(/^Mod \d$/.test(key) ? listedKeys.includes('Mod 1 … 9') : listedKeys.includes(key)).toBe(true)
})
