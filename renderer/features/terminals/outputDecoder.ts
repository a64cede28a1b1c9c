/**
 * Invisible characters that can disguise text: bidi marks, overrides and isolates, zero-width spaces, tags
 * and line separators. Terminals draw cells in output order, so removing these loses nothing.
 */
const invisiblePattern =
  // biome-ignore lint/suspicious/noMisleadingCharacterClass: each code point is matched individually
  /[\u{61c}\u{180e}\u{200b}\u{200e}\u{200f}\u{2028}-\u{202e}\u{2060}-\u{206f}\u{feff}\u{fff9}-\u{fffb}\u{e0000}-\u{e007f}\u{e0100}-\u{e01ef}]/gu

/** Characters that combine with the preceding cell. */
const combiningPattern = /[\p{Mn}\p{Me}\p{Cf}\u1160-\u11ff\ud7b0-\ud7ff]+/gu

/** The limit per cell. Natural languages need about five marks, and thousands break rendering. */
const maxCombiningMarks = 8

/** Text entirely below U+02B0 needs no sanitizing. */
const nonLatinPattern = /[\u02b0-\uffff]/

/** Decodes and sanitizes process output. Handles characters that are split across chunks. */
export class OutputDecoder {
  #decoder = new TextDecoder()
  /** The number of combining characters at the end of the previous chunk. */
  #trailingMarks = 0

  decode(bytes: Uint8Array): string {
    const text = this.#decoder.decode(bytes, { stream: true })
    if (!nonLatinPattern.test(text)) {
      if (text !== '') this.#trailingMarks = 0
      return text
    }
    return this.#limitCombiningMarks(text.replace(invisiblePattern, ''))
  }

  /** Discards any partial character. Call after a gap in the output. */
  reset(): void {
    this.#decoder = new TextDecoder()
    this.#trailingMarks = 0
  }

  #limitCombiningMarks(text: string): string {
    let trailing = 0
    const result = text.replace(combiningPattern, (run, offset: number) => {
      const previousCount = offset === 0 ? this.#trailingMarks : 0
      const characters = [...run]
      trailing = offset + run.length === text.length ? previousCount + characters.length : 0
      return characters.slice(0, Math.max(0, maxCombiningMarks - previousCount)).join('')
    })
    this.#trailingMarks = trailing
    return result
  }
}
