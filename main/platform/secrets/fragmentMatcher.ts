const minFragmentLength = 8
/** Beyond this many fragments, only prefixes are matched. */
const maxFragments = 150_000
/** A private-use code point that replaces each match, since a Secret value could be a part of the final mask. */
export const placeholder = '\u{F0000}'
/** Ordinary words, which are not secret by themselves. */
const wordPattern = /^(?:[a-z]+|[A-Z]+|-*[A-Z]+-*|[A-Za-z]?[a-z]+(?:[A-Z][a-z]*)+|[A-Za-z]?[a-z.:/_-]+)$/

/**
 * Finds fragments of secret values in text, such as a truncated value. Matches prefixes of eight or more
 * characters, and any other eight-character substring that is not an ordinary word.
 */
export class FragmentMatcher {
  readonly #valuesByPrefix = new Map<string, string[]>()
  readonly #fragments = new Set<string>()
  /** A filter on the hash of a fragment's first three characters. It rules out most positions quickly. */
  readonly #trigramFilter = new Uint8Array(1 << 16)

  constructor(values: readonly string[]) {
    for (const value of values) {
      if (value.length < minFragmentLength) continue
      const prefix = value.slice(0, minFragmentLength)
      // A phrase that starts with an ordinary word would cause false prefix matches.
      if (!/\s/.test(value) || !wordPattern.test(prefix)) {
        this.#valuesByPrefix.set(prefix, [...(this.#valuesByPrefix.get(prefix) ?? []), value])
        this.#addToFilter(prefix)
      }
      this.#addFragments(value)
    }
  }

  #addFragments(value: string): void {
    const lastStart = value.length - minFragmentLength
    for (let index = 0; index <= lastStart && this.#fragments.size < maxFragments; index++) {
      const fragment = value.slice(index, index + minFragmentLength)
      if (/\s/.test(fragment) || wordPattern.test(fragment)) continue
      this.#fragments.add(fragment)
      this.#addToFilter(fragment)
    }
  }

  #addToFilter(fragment: string): void {
    this.#trigramFilter[trigramHash(fragment, 0)] = 1
  }

  /** Replaces every fragment in the text with the placeholder. */
  replace(text: string): string {
    let result = ''
    let cursor = 0
    for (let index = 0; index + minFragmentLength <= text.length; index++) {
      if (this.#trigramFilter[trigramHash(text, index)] !== 1) continue
      const end = this.#findMatchEnd(text, index)
      if (end === index) continue
      result += text.slice(cursor, index) + placeholder
      cursor = end
      index = end - 1
    }
    return cursor === 0 ? text : result + text.slice(cursor)
  }

  /** Returns the end of the match at `start`, or `start` if there is none. */
  #findMatchEnd(text: string, start: number): number {
    let end = start
    const values = this.#valuesByPrefix.get(text.slice(start, start + minFragmentLength))
    for (const value of values ?? []) end = Math.max(end, start + commonPrefixLength(text, start, value))
    for (let index = start; index + minFragmentLength <= text.length && index <= end; index++)
      if (this.#fragments.has(text.slice(index, index + minFragmentLength)))
        end = Math.max(end, index + minFragmentLength)
      else if (index >= end) break
    return end
  }
}

function trigramHash(text: string, index: number): number {
  return (
    ((text.charCodeAt(index) * 31 + text.charCodeAt(index + 1)) * 31 + text.charCodeAt(index + 2)) & 0xffff
  )
}

function commonPrefixLength(text: string, start: number, value: string): number {
  let length = 0
  while (length < value.length && text.charCodeAt(start + length) === value.charCodeAt(length)) length++
  return length
}
