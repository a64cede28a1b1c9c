/** Once the total exceeds `maxTotalLength`, every warning is truncated to `maxTruncatedLength`. */
const maxTotalLength = 4096
const maxTruncatedLength = 256

/**
 * Collects `Warning` headers like the API server. Drops duplicates and any warning with a control character,
 * which includes multiline compile errors. Source: apiserver, pkg/endpoints/filters/warning.go.
 */
export class Warnings {
  readonly #recorded: string[] = []
  #sent: string[] = []
  #length = 0
  #isTruncating = false

  get sent(): readonly string[] {
    return this.#sent
  }

  add(text: string): void {
    if (
      text === '' ||
      this.#recorded.includes(text) ||
      (this.#isTruncating && this.#length >= maxTotalLength)
    )
      return
    this.#recorded.push(text)
    if (this.#isTruncating) {
      this.#send(truncate(text))
      return
    }
    if (!isSendable(text)) return
    if (this.#length + [...text].length <= maxTotalLength) {
      this.#send(text)
      return
    }
    this.#isTruncating = true
    this.#length = 0
    this.#sent = []
    for (const warning of this.#recorded) this.#send(truncate(warning))
  }

  #send(text: string): void {
    if (!isSendable(text)) return
    this.#sent.push(text)
    this.#length += [...text].length
  }
}

const isSendable = (text: string): boolean => !/\p{Cc}/u.test(text)

function truncate(text: string): string {
  const characters = [...text]
  return characters.length > maxTruncatedLength ? characters.slice(0, maxTruncatedLength).join('') : text
}
