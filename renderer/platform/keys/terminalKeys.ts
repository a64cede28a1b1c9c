import { hasMod, isMac, shortcutKey } from './keyEvents.ts'
import { chordOf, getBoundAction } from './keymap.ts'
import type { Chord } from './shortcuts.ts'

/** Fixed shortcuts that also work in a terminal. */
export const terminalBypassKeys: ReadonlySet<Chord> = new Set([
  'Mod Shift K',
  'Mod Shift ↑',
  'Mod Shift ↓',
  'Mod Shift ←',
  'Mod Shift →',
  ...[1, 2, 3, 4, 5, 6, 7, 8, 9].map(digit => `Mod ${digit}`),
])

/**
 * Returns whether a key pressed in a terminal should be handled by the app. On macOS, all ⌘ chords are,
 * because terminal programs cannot receive them.
 */
export function shouldBypassTerminal(event: KeyboardEvent): boolean {
  if (event.metaKey) return true
  const action = event.ctrlKey || (event.altKey && !isMac()) ? getBoundAction(event) : null
  // These actions toggle and maximize the terminal's panel. Their IDs are stored in the settings.
  if (action === 'dock' || action === 'maximiseDock') return true
  const key = shortcutKey(event)
  const chord = hasMod(event) && !event.altKey && /^\d$/.test(key) ? `Mod ${key}` : chordOf(event)
  return chord !== null && terminalBypassKeys.has(chord)
}

export function isInTerminal(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('[data-terminal]') !== null
}
