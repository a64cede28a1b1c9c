/** Keyboard shortcuts: the default bindings and the user’s overrides. */
export { hasMod, isMac, shortcutKey } from './keyEvents.ts'
export {
  actionOf,
  type ChosenKeys,
  chordOf,
  commandOf,
  holderOf,
  isReserved,
  keysOf,
  shownKeysOf,
} from './keymap.ts'
export { type ActionId, type Chord, type Shortcut, shortcutGroups } from './shortcuts.ts'
export { isHeardInTerminals, isInTerminal } from './terminalKeys.ts'
