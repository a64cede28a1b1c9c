const minPartLength = 8
/** Beyond this many fragments, only prefixes are matched. */
const maxParts = 150_000
/** The placeholder that replaces each match. */
const mark = '\u{F0000}'
/** Ordinary words, which are not secret by themselves. */
const word = /^(?:[a-z]+|[A-Z]+|-*[A-Z]+-*|[A-Za-z]?[a-z]+(?:[A-Z][a-z]*)+|[A-Za-z]?[a-z.:/_-]+)$/

/**
 * Finds fragments of secret values in text, such as a truncated value. Matches prefixes of eight or more
 * characters, and any other eight-character substring that is not an ordinary word.
 */
export class ValueParts {
  readonly #begins = new Map<string, string[]>()
  readonly #parts = new Set<string>()
  /** A filter on the hash of a fragment's first three characters. It rules out most positions quickly. */
  readonly #firsts = new Uint8Array(1 << 16)

  constructor(values: readonly string[]) {
    for (const value of values) {
      if (value.length < minPartLength) continue
      const begin = value.slice(0, minPartLength)
      // A phrase that starts with an ordinary word would match too much as a prefix.
      if (/\s/.test(value) && word.test(begin)) this.#addParts(value)
      else {
        this.#begins.set(begin, [...(this.#begins.get(begin) ?? []), value])
        this.#mark(begin)
        this.#addParts(value)
      }
    }
  }

  #addParts(value: string): void {
    for (let at = 0; at + minPartLength <= value.length && this.#parts.size < maxParts; at++) {
      const part = value.slice(at, at + minPartLength)
      if (/\s/.test(part) || word.test(part)) continue
      this.#parts.add(part)
      this.#mark(part)
    }
  }

  #mark(part: string): void {
    this.#firsts[firstsAt(part, 0)] = 1
  }

  /** Replaces every fragment in the text with the placeholder. */
  replaced(text: string): string {
    let result = ''
    let shown = 0
    for (let at = 0; at + minPartLength <= text.length; at++) {
      if (this.#firsts[firstsAt(text, at)] !== 1) continue
      const end = this.#endAt(text, at)
      if (end === at) continue
      result += text.slice(shown, at) + mark
      shown = end
      at = end - 1
    }
    return shown === 0 ? text : result + text.slice(shown)
  }

  /** Returns the end of the match at `start`, or `start` if there is none. */
  #endAt(text: string, begin: number): number {
    let end = begin
    const values = this.#begins.get(text.slice(begin, begin + minPartLength))
    for (const value of values ?? []) end = Math.max(end, begin + sharedLength(text, begin, value))
    for (let at = begin; at + minPartLength <= text.length && at <= end; at++)
      if (this.#parts.has(text.slice(at, at + minPartLength))) end = Math.max(end, at + minPartLength)
      else if (at >= end) break
    return end
  }
}

function firstsAt(text: string, at: number): number {
  return ((text.charCodeAt(at) * 31 + text.charCodeAt(at + 1)) * 31 + text.charCodeAt(at + 2)) & 0xffff
}

function sharedLength(text: string, begin: number, value: string): number {
  let length = 0
  while (length < value.length && text.charCodeAt(begin + length) === value.charCodeAt(length)) length++
  return length
}
