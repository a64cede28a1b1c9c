/**
 * Invisible characters that can mislead a reader: C0 and C1 controls except tab and line breaks,
 * bidirectional controls (UAX #9), zero-width characters, fillers, line separators, tags and supplementary
 * variation selectors. U+200C and U+200D are allowed because scripts and emoji need them.
 */
export const invisibleCharPattern =
  // biome-ignore lint/suspicious/noMisleadingCharacterClass: each character is matched individually
  /[\u{0}-\u{8}\u{b}\u{c}\u{e}-\u{1f}\u{7f}-\u{9f}\u{ad}\u{61c}\u{115f}\u{1160}\u{180e}\u{200b}\u{200e}\u{200f}\u{2028}-\u{202e}\u{2060}-\u{206f}\u{3164}\u{feff}\u{ffa0}\u{fff9}-\u{fffb}\u{e0000}-\u{e007f}\u{e0100}-\u{e01ef}]/gu

const nonGlobalPattern = new RegExp(invisibleCharPattern.source, 'u')

export function hasHiddenCharacters(text: string): boolean {
  return nonGlobalPattern.test(text)
}

/** Returns the placeholder for a hidden character, e.g. `⟨U+202E⟩`. */
export function hiddenCharPlaceholder(codePoint: number): string {
  return `⟨U+${codePoint.toString(16).toUpperCase().padStart(4, '0')}⟩`
}

/** Replaces each hidden character with a visible placeholder. */
export function escapeHidden(text: string): string {
  return text.replace(invisibleCharPattern, character => hiddenCharPlaceholder(character.codePointAt(0) ?? 0))
}
