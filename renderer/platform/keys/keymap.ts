import { currentSettings } from '#renderer/platform/live/index.ts'
import { hasMod, type KeyPress, shortcutKey } from './keyEvents.ts'
import { type ActionId, type Chord, type Shortcut, shortcutGroups } from './shortcuts.ts'

/** The user's key overrides by action ID, as stored in the settings. */
export type KeyOverrides = Readonly<Record<string, readonly Chord[]>>

const allShortcuts = shortcutGroups.flatMap(group => group.shortcuts)

/** Returns an action's keys with overrides applied. */
export function getBoundKeys({ id, keys }: Shortcut, overrides: KeyOverrides): readonly Chord[] {
  return id !== null && Object.hasOwn(overrides, id) ? (overrides[id] ?? keys) : keys
}

/** The action that a key press is bound to, with the user's overrides applied. */
export function getBoundAction(
  event: Partial<KeyPress>,
  overrides: KeyOverrides = currentSettings()?.shortcuts ?? {},
): ActionId | null {
  const physicalChord = chordOf(event)
  if (physicalChord === null) return null
  // Overrides are recorded by physical key. Defaults follow the layout, so Mod K is the K key on Dvorak.
  const layoutChord = physicalChord.replace(/(?<=^Mod (Shift )?).$/, () => shortcutKey(event).toUpperCase())
  const findBinding = (isDefault: boolean, chord: Chord) =>
    allShortcuts.find(
      shortcut =>
        shortcut.id !== null &&
        getBoundKeys(shortcut, overrides).some(
          key => key === chord && shortcut.keys.includes(key) === isDefault,
        ),
    )
  return ((findBinding(false, physicalChord) ?? findBinding(true, layoutChord))?.id ??
    null) as ActionId | null
}

/**
 * Returns the key's action ID if it is bound, otherwise its name, such as `ArrowDown`. Returns an empty
 * string for an unbound key pressed with Ctrl, Alt or Command.
 */
export function getKeyCommand(event: Partial<KeyPress>): string {
  return getBoundAction(event) ?? (event.ctrlKey || event.metaKey || event.altKey ? '' : (event.key ?? ''))
}

/** Maps each overridden default key to the key that hints show instead; empty for none. */
export function getKeyHintOverrides(overrides: KeyOverrides): ReadonlyMap<Chord, Chord> {
  const overridden = allShortcuts.filter(({ id }) => id !== null && Object.hasOwn(overrides, id))
  return new Map(
    overridden.flatMap(shortcut => {
      const currentKeys = getBoundKeys(shortcut, overrides)
      return shortcut.keys
        .filter(key => !currentKeys.includes(key))
        .map(key => [key, currentKeys[0] ?? ''] as const)
    }),
  )
}

/** Returns the other shortcut that already uses a chord, or null if the chord is available. */
export function findConflict(chord: Chord, id: string, overrides: KeyOverrides): Shortcut | null {
  return (
    allShortcuts.find(
      other => other.id !== id && getBoundKeys(other, overrides).some(key => matchesChord(key, chord)),
    ) ?? null
  )
}

/** Returns whether a key or a range of keys, such as `Mod 1 … 9`, includes the chord. */
function matchesChord(key: Chord, chord: Chord): boolean {
  const range = /^(.*?)(\d) … (\d)$/.exec(key)
  if (range === null) return key === chord
  const [, prefix = '', first = '', last = ''] = range
  const digit = chord.slice(prefix.length)
  return chord.startsWith(prefix) && /^\d$/.test(digit) && digit >= first && digit <= last
}

/** Browsers and operating systems intercept these chords before they reach the page. */
export function isReserved(chord: Chord): boolean {
  return /^Mod (Shift )?[TNWQ]$|^(Mod )?F\d+$|^(Shift )?Tab$/.test(chord)
}

const keyLabels: Readonly<Record<string, string>> = {
  Escape: 'Esc',
  ' ': 'Space',
  ArrowDown: '↓',
  ArrowUp: '↑',
  ArrowLeft: '←',
  ArrowRight: '→',
}

/** The chord of a key event; null while only modifiers are held, and for Control chords on macOS. */
export function chordOf(event: Partial<KeyPress>): Chord | null {
  const { key = '', code = '' } = event
  if (['Control', 'Shift', 'Alt', 'Meta', 'AltGraph', 'Dead', 'Unidentified', 'CapsLock'].includes(key))
    return null
  const isMod = hasMod(event)
  if (event.ctrlKey && !isMod) return null
  const isPrintable = key.length === 1 && key !== ' '
  // On macOS, Alt changes the typed character, so use the physical key.
  const letter = /^Key([A-Z])$/.exec(code)?.[1]
  const keyLabel = isPrintable
    ? isMod || event.altKey
      ? (letter ?? key.toUpperCase())
      : key
    : (keyLabels[key] ?? key)
  const hasShift = event.shiftKey && (!isPrintable || isMod || event.altKey)
  return [isMod && 'Mod', event.altKey && 'Alt', hasShift && 'Shift', keyLabel].filter(Boolean).join(' ')
}
