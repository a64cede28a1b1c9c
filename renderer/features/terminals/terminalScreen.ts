import { FitAddon } from '@xterm/addon-fit'
import { SearchAddon } from '@xterm/addon-search'
import { Unicode11Addon } from '@xterm/addon-unicode11'
import { WebLinksAddon } from '@xterm/addon-web-links'
import { Terminal } from '@xterm/xterm'
import '@xterm/xterm/css/xterm.css'
import { onThemeChange } from '#renderer/components/charts/colours.ts'
import { hasMod, shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { isHeardInTerminals } from '#renderer/platform/keys/terminalKeys.ts'
import { makeInert } from './inertParser.ts'
import { openWithinPolicy } from './policyStyles.ts'
import { searchColours, terminalColours } from './terminalColours.ts'

export interface ScreenListener {
  /** Keyboard input, or mouse reports if the program has enabled them. */
  input(input: string | Uint8Array): void
  /** The terminal's reply to a query in the output. */
  answer(text: string): void
  /** Text was pasted or dropped, and has not been sent to the process. */
  paste(text: string): void
  copy(text: string): void
  resized(columns: number, rows: number): void
  link(address: string): void
  find(): void
  /** After the process ends, Enter reconnects and Tab moves focus out of the terminal. */
  isOver(): boolean
  again(): void
  /** `index` is the zero-based index of the active match, or -1 if there is none. */
  found(place: number, count: number): void
}

export interface ScreenOptions {
  readonly isTty: boolean
  /** In pixels. */
  readonly fontSize: number
  readonly label: string
}

/** Disables mouse tracking, focus reports and bracketed paste, shows the cursor, and resets styles. */
const plainModes = '\u001b[!p\u001b[?1000;1002;1003;1004;1006;2004l\u001b[?25h\u001b[0m'

const scrollback = 10_000

/** Wraps an xterm.js terminal and reports user input to a listener. */
export class TerminalScreen {
  readonly #place: HTMLElement
  readonly #listener: ScreenListener
  readonly #terminal: Terminal
  readonly #fit = new FitAddon()
  readonly #search = new SearchAddon()
  readonly #observer = new ResizeObserver(() => this.fit())
  readonly #unfollow: () => void

  constructor(place: HTMLElement, { isTty, fontSize, label }: ScreenOptions, listener: ScreenListener) {
    this.#place = place
    this.#listener = listener
    this.#terminal = new Terminal({
      allowProposedApi: true,
      convertEol: !isTty,
      cursorBlink: false,
      fontFamily: getComputedStyle(place).fontFamily,
      fontSize,
      lineHeight: 1.2,
      linkHandler: {
        activate: (event, address) => this.#follow(event, address),
        allowNonHttpProtocols: false,
      },
      // Keeps text readable regardless of the program's colors.
      minimumContrastRatio: 4.5,
      scrollback,
      theme: terminalColours(place),
    })
    this.#load()
    makeInert(this.#terminal, text => listener.answer(text))
    openWithinPolicy(this.#terminal, place)
    this.#listen(label)
    this.#observer.observe(place)
    this.#unfollow = onThemeChange(() => {
      this.#terminal.options.theme = terminalColours(place)
    })
    void this.#measureAgain()
  }

  get size(): { readonly columns: number; readonly rows: number } {
    return { columns: this.#terminal.cols, rows: this.#terminal.rows }
  }

  get isBracketed(): boolean {
    return this.#terminal.modes.bracketedPasteMode
  }

  get selection(): string {
    return this.#terminal.getSelection()
  }

  dispose(): void {
    this.#observer.disconnect()
    this.#unfollow()
    this.#terminal.dispose()
  }

  /** @param done Called once the text has been parsed. */
  write(text: string, done?: () => void): void {
    this.#terminal.write(text, done)
  }

  /** Resets modes that a program left enabled: the alternate screen, mouse tracking and a hidden cursor. */
  settle(): void {
    // The callback runs after all pending output.
    this.#terminal.write('\u0018', () => {
      const isOwnScreen = this.#terminal.buffer.active.type === 'alternate'
      this.#terminal.write(`${isOwnScreen ? '\u001b[?1049l' : ''}${plainModes}`)
    })
  }

  focus(): void {
    this.#terminal.focus()
  }

  setFontSize(fontSize: number): void {
    this.#terminal.options.fontSize = fontSize
    this.fit()
  }

  /** Resizes the terminal to fill its container. Does nothing while hidden. */
  fit(): void {
    if (this.#place.clientHeight === 0) return
    this.#fit.fit()
  }

  find(text: string, isBackward: boolean, isIncremental: boolean): void {
    if (text === '') {
      this.#search.clearDecorations()
      this.#listener.found(-1, 0)
      return
    }
    const { found, current } = searchColours(this.#place)
    const decorations = {
      matchBackground: found,
      matchBorder: current,
      matchOverviewRuler: found,
      activeMatchBackground: current,
      activeMatchColorOverviewRuler: current,
    }
    if (isBackward) this.#search.findPrevious(text, { decorations })
    else this.#search.findNext(text, { decorations, incremental: isIncremental })
  }

  #load(): void {
    const terminal = this.#terminal
    terminal.loadAddon(this.#fit)
    terminal.loadAddon(this.#search)
    terminal.loadAddon(new Unicode11Addon())
    terminal.unicode.activeVersion = '11'
    terminal.loadAddon(new WebLinksAddon((event, address) => this.#follow(event, address)))
  }

  #listen(label: string): void {
    const terminal = this.#terminal
    terminal.onData(text => this.#listener.input(text))
    terminal.onBinary(text =>
      this.#listener.input(Uint8Array.from(text, character => character.charCodeAt(0))),
    )
    terminal.onResize(({ cols, rows }) => this.#listener.resized(cols, rows))
    this.#search.onDidChangeResults(({ resultIndex, resultCount }) =>
      this.#listener.found(resultIndex, resultCount),
    )
    terminal.attachCustomKeyEventHandler(event => this.#isForProgram(event))
    terminal.textarea?.setAttribute('aria-label', label)
    terminal.textarea?.setAttribute('data-dock-focus', '')
    // Capture the event before xterm.js, which would send the paste immediately.
    this.#place.addEventListener('paste', this.#onPaste, { capture: true })
  }

  readonly #onPaste = (event: ClipboardEvent): void => {
    event.preventDefault()
    event.stopPropagation()
    const text = event.clipboardData?.getData('text/plain') ?? ''
    if (text !== '') this.#listener.paste(text)
  }

  /** Returns false for keys that the app, the browser or this method handles. */
  #isForProgram(event: KeyboardEvent): boolean {
    if (event.type !== 'keydown') return true
    const isCommand = hasMod(event)
    const key = shortcutKey(event).toLowerCase()
    if (this.#listener.isOver() && (key === 'tab' || (key === 'enter' && !isCommand && !event.altKey))) {
      if (key === 'enter') {
        event.preventDefault()
        this.#listener.again()
      }
      return false
    }
    if (isCommand && !event.altKey && key === 'f' && !event.shiftKey) {
      event.preventDefault()
      this.#listener.find()
      return false
    }
    // On macOS, an unhandled ⌘⇧C would reach the menu and leave the view. ⌘C is the system's own Copy.
    if ((event.ctrlKey || isCommand) && event.shiftKey && key === 'c') {
      event.preventDefault()
      if (this.selection !== '') this.#listener.copy(this.selection)
      return false
    }
    // Let the browser fire its paste event.
    if (event.ctrlKey && event.shiftKey && key === 'v') return false
    return !isHeardInTerminals(event)
  }

  #follow(event: MouseEvent, address: string): void {
    if ((event.ctrlKey || event.metaKey) && /^https?:\/\//i.test(address)) this.#listener.link(address)
  }

  /** xterm.js measures cells on open, so they must be remeasured if the font loads later. */
  async #measureAgain(): Promise<void> {
    const { fontFamily = 'monospace', fontSize = 12 } = this.#terminal.options
    await document.fonts.load(`${fontSize}px ${fontFamily}`).catch(() => [])
    if (!this.#place.isConnected) return
    this.#terminal.options.fontFamily = 'monospace'
    this.#terminal.options.fontFamily = fontFamily
    this.fit()
  }
}
