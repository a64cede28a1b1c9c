/** Keyboard shortcuts: the default bindings and the user’s overrides. */
export { hasMod, isMac, shortcutKey } from './keyEvents.ts'
export {
  type ChosenKeys,
  chordOf,
  eventOf,
  holderOf,
  isReserved,
  keysOf,
  shownKeysOf,
  translationOf,
} from './keymap.ts'
export { type Chord, type Shortcut, type ShortcutGroup, shortcutGroups } from './shortcuts.ts'
export { isHeardInTerminals, isInTerminal, keysInTerminals } from './terminalKeys.ts'
