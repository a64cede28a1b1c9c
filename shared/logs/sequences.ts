/** A parsed escape sequence. */
export interface EscapeSequence {
  /** The exclusive end index. */
  readonly end: number
  /** The final byte of a CSI sequence; empty for other sequences. */
  readonly finalByte: string
  readonly parameters: string
}

const csi = 0x9b
/** The C1 forms of DCS, SOS, OSC, PM and APC. Strings end with ST, or BEL for OSC. */
const stringIntroducers = new Set([0x90, 0x98, 0x9d, 0x9e, 0x9f])
/** The 7-bit forms: ESC followed by P, X, ], ^ or _. */
const escapedStringIntroducers = new Set([0x50, 0x58, 0x5d, 0x5e, 0x5f])
const esc = 0x1b

/**
 * Parses escape sequences left to right in linear time, following ECMA-48 and xterm's ctlseqs. An
 * unterminated string consumes only its introducer, so it cannot hide text. If the line is truncated, it
 * consumes the rest instead.
 */
export class SequenceParser {
  readonly #text: string
  readonly #isTruncated: boolean
  /** The cached index of the next string terminator, or the text length if there is none. */
  #stringEnd = 0

  constructor(text: string, isTruncated: boolean) {
    this.#text = text
    this.#isTruncated = isTruncated
  }

  /** @param index the position of ESC or a C1 control; must not decrease between calls */
  parseAt(index: number): EscapeSequence {
    const first = this.#text.charCodeAt(index)
    if (first === csi) return parseCsi(this.#text, index + 1)
    if (stringIntroducers.has(first)) return this.#skipString(index + 1)
    if (first !== esc) return ignoredSequence(index + 1)
    const second = this.#text.charCodeAt(index + 1)
    if (second === 0x5b) return parseCsi(this.#text, index + 2)
    if (escapedStringIntroducers.has(second)) return this.#skipString(index + 2)
    return skipEscape(this.#text, index + 1)
  }

  /** Skips a control string terminated by BEL, ST or `ESC \`. */
  #skipString(from: number): EscapeSequence {
    const text = this.#text
    if (this.#stringEnd < from) this.#stringEnd = findStringEnd(text, from)
    const index = this.#stringEnd
    if (index >= text.length) return ignoredSequence(this.#isTruncated ? text.length : from)
    if (text.charCodeAt(index) !== esc) return ignoredSequence(index + 1)
    return ignoredSequence(text.charCodeAt(index + 1) === 0x5c ? index + 2 : index)
  }
}

function findStringEnd(text: string, from: number): number {
  let index = from
  for (; index < text.length; index++) {
    const code = text.charCodeAt(index)
    if (code === 0x07 || code === 0x9c || code === esc) break
  }
  return index
}

const ignoredSequence = (end: number): EscapeSequence => ({ end, finalByte: '', parameters: '' })

/** Parameters 30–3F, intermediates 20–2F, one final byte 40–7E. */
function parseCsi(text: string, from: number): EscapeSequence {
  let index = from
  while (isCodeInRange(text, index, 0x30, 0x3f)) index++
  const parameters = text.slice(from, index)
  while (isCodeInRange(text, index, 0x20, 0x2f)) index++
  if (!isCodeInRange(text, index, 0x40, 0x7e)) return ignoredSequence(index)
  return { end: index + 1, finalByte: text[index] ?? '', parameters }
}

/** `ESC ( B`, `ESC c` and the like: intermediates 20–2F and one final byte 30–7E. */
function skipEscape(text: string, from: number): EscapeSequence {
  let index = from
  while (isCodeInRange(text, index, 0x20, 0x2f)) index++
  return ignoredSequence(isCodeInRange(text, index, 0x30, 0x7e) ? index + 1 : index)
}

function isCodeInRange(text: string, index: number, min: number, max: number): boolean {
  const code = text.charCodeAt(index)
  return code >= min && code <= max
}
