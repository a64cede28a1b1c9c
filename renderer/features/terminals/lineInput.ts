export interface LineEditResult {
  /** Text to write to the screen. */
  readonly echo: string
  /** Text to send to the process. */
  readonly input: string
  /** True after Ctrl+D on an empty line. */
  readonly isEof: boolean
}

/** Buffers a line for a process without a TTY. Supports Backspace, Ctrl+U (U+0015) and Ctrl+D (U+0004). */
export class LineInput {
  #line = ''

  handleKeys(keys: string): LineEditResult {
    let echo = ''
    let input = ''
    for (const key of keys) {
      if (key === '\r' || key === '\n') {
        input += `${this.#line}\n`
        echo += '\r\n'
        this.#line = ''
      } else if (key === '\u007f' || key === '\b') {
        const characters = [...this.#line]
        if (characters.pop() === undefined) continue
        this.#line = characters.join('')
        echo += '\b \b'
      } else if (key === '\u0015') {
        echo += '\b \b'.repeat([...this.#line].length)
        this.#line = ''
      } else if (key === '\u0004') {
        if (this.#line === '') return { echo, input, isEof: true }
        input += this.#line
        this.#line = ''
      } else if (key === '\u001b') {
        // Ignore escape sequences, such as arrow keys.
        return { echo, input, isEof: false }
      } else if (key >= ' ' || key === '\t') {
        this.#line += key
        echo += key
      }
    }
    return { echo, input, isEof: false }
  }
}
