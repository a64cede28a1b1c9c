export type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'>

export function isMac(): boolean {
  return /Mac|iPhone|iPad/.test(globalThis.navigator?.platform ?? '')
}

/** Whether Mod is held. On macOS that is only Command, because Control edits text there. */
export function hasMod({ metaKey = false, ctrlKey = false }: Partial<KeyPress>): boolean {
  return metaKey || (ctrlKey && !isMac())
}

/**
 * The key of a shortcut, with letters in lowercase. Uses the physical key where the layout has no Latin
 * letter (Cyrillic, Greek) or digit (AZERTY) on it.
 */
export function shortcutKey({ key = '', code = '', altKey, shiftKey }: Partial<KeyPress>): string {
  if (key.length !== 1) return key
  // Windows reports AltGr, which types characters, as Ctrl+Alt.
  if (altKey) return key.toLowerCase()
  // ASCII punctuation keeps its meaning: Dvorak has the comma on the physical W key.
  const letter = key > '~' ? /^Key([A-Z])$/.exec(code)?.[1] : undefined
  const digit = shiftKey ? undefined : /^Digit(\d)$/.exec(code)?.[1]
  return (letter ?? digit ?? key).toLowerCase()
}
