import { FitAddon } from '@xterm/addon-fit'
import { SearchAddon } from '@xterm/addon-search'
import { Unicode11Addon } from '@xterm/addon-unicode11'
import { WebLinksAddon } from '@xterm/addon-web-links'
import { Terminal } from '@xterm/xterm'
import '@xterm/xterm/css/xterm.css'
import { onThemeChange } from '#renderer/components/charts/colors.ts'
import { hasMod, shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { shouldBypassTerminal } from '#renderer/platform/keys/terminalKeys.ts'
import { openWithCsp } from './cspStyles.ts'
import { blockUnsafeSequences } from './escapeFilter.ts'
import { getTerminalTheme, resolveHexColor } from './terminalColors.ts'

export interface ScreenListener {
  /** Keyboard input, or mouse reports if the program has enabled them. */
  onInput(input: string | Uint8Array): void
  /** The terminal's reply to a query in the output. */
  onReply(text: string): void
  /** Text was pasted or dropped, and has not been sent to the process. */
  onPaste(text: string): void
  onCopy(text: string): void
  onResize(columns: number, rows: number): void
  onLink(url: string): void
  onFind(): void
  /** After the process ends, Enter reconnects and Tab moves focus out of the terminal. */
  hasEnded(): boolean
  onReconnect(): void
  /** `index` is the zero-based index of the active match, or -1 if there is none. */
  onSearchResults(index: number, count: number): void
}

export interface ScreenOptions {
  readonly isTty: boolean
  /** In pixels. */
  readonly fontSize: number
  readonly label: string
}

/** Disables mouse tracking, focus reports and bracketed paste, shows the cursor, and resets styles. */
const resetSequence = '\u001b[!p\u001b[?1000;1002;1003;1004;1006;2004l\u001b[?25h\u001b[0m'

const scrollbackLines = 10_000

/** Wraps an xterm.js terminal and reports user input to a listener. */
export class TerminalScreen {
  readonly #container: HTMLElement
  readonly #listener: ScreenListener
  readonly #terminal: Terminal
  readonly #fitAddon = new FitAddon()
  readonly #searchAddon = new SearchAddon()
  readonly #observer = new ResizeObserver(() => this.fit())
  readonly #unsubscribeTheme: () => void

  constructor(container: HTMLElement, { isTty, fontSize, label }: ScreenOptions, listener: ScreenListener) {
    this.#container = container
    this.#listener = listener
    this.#terminal = new Terminal({
      allowProposedApi: true,
      convertEol: !isTty,
      cursorBlink: false,
      fontFamily: getComputedStyle(container).fontFamily,
      fontSize,
      lineHeight: 1.2,
      linkHandler: {
        activate: (event, url) => this.#openLink(event, url),
        allowNonHttpProtocols: false,
      },
      // Keeps text readable regardless of the program's colors.
      minimumContrastRatio: 4.5,
      scrollback: scrollbackLines,
      theme: getTerminalTheme(container),
    })
    this.#loadAddons()
    blockUnsafeSequences(this.#terminal, text => listener.onReply(text))
    openWithCsp(this.#terminal, container)
    this.#listen(label)
    this.#observer.observe(container)
    this.#unsubscribeTheme = onThemeChange(() => {
      this.#terminal.options.theme = getTerminalTheme(container)
    })
    void this.#remeasureAfterFontLoad()
  }

  get size(): { readonly columns: number; readonly rows: number } {
    return { columns: this.#terminal.cols, rows: this.#terminal.rows }
  }

  get isBracketedPaste(): boolean {
    return this.#terminal.modes.bracketedPasteMode
  }

  get selection(): string {
    return this.#terminal.getSelection()
  }

  dispose(): void {
    this.#observer.disconnect()
    this.#unsubscribeTheme()
    this.#terminal.dispose()
  }

  /** @param done Called once the text has been parsed. */
  write(text: string, done?: () => void): void {
    this.#terminal.write(text, done)
  }

  /** Resets modes that a program left enabled: the alternate screen, mouse tracking and a hidden cursor. */
  resetModes(): void {
    // CAN (0x18) cancels any unfinished escape sequence. The callback runs after all pending output.
    this.#terminal.write('\u0018', () => {
      const isAlternateScreen = this.#terminal.buffer.active.type === 'alternate'
      this.#terminal.write(`${isAlternateScreen ? '\u001b[?1049l' : ''}${resetSequence}`)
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
    if (this.#container.clientHeight === 0) return
    this.#fitAddon.fit()
  }

  find(text: string, isBackward: boolean, isIncremental: boolean): void {
    if (text === '') {
      this.#searchAddon.clearDecorations()
      this.#listener.onSearchResults(-1, 0)
      return
    }
    const matchColor = resolveHexColor(this.#container, 'warning-wash')
    const activeMatchColor = resolveHexColor(this.#container, 'warning')
    const decorations = {
      matchBackground: matchColor,
      matchBorder: activeMatchColor,
      matchOverviewRuler: matchColor,
      activeMatchBackground: activeMatchColor,
      activeMatchColorOverviewRuler: activeMatchColor,
    }
    if (isBackward) this.#searchAddon.findPrevious(text, { decorations })
    else this.#searchAddon.findNext(text, { decorations, incremental: isIncremental })
  }

  #loadAddons(): void {
    const terminal = this.#terminal
    terminal.loadAddon(this.#fitAddon)
    terminal.loadAddon(this.#searchAddon)
    terminal.loadAddon(new Unicode11Addon())
    terminal.unicode.activeVersion = '11'
    terminal.loadAddon(new WebLinksAddon((event, url) => this.#openLink(event, url)))
  }

  #listen(label: string): void {
    const terminal = this.#terminal
    terminal.onData(text => this.#listener.onInput(text))
    terminal.onBinary(text =>
      this.#listener.onInput(Uint8Array.from(text, character => character.charCodeAt(0))),
    )
    terminal.onResize(({ cols, rows }) => this.#listener.onResize(cols, rows))
    this.#searchAddon.onDidChangeResults(({ resultIndex, resultCount }) =>
      this.#listener.onSearchResults(resultIndex, resultCount),
    )
    terminal.attachCustomKeyEventHandler(event => this.#shouldForwardKey(event))
    terminal.textarea?.setAttribute('aria-label', label)
    terminal.textarea?.setAttribute('data-dock-focus', '')
    // Capture the event before xterm.js, which would send the paste immediately.
    this.#container.addEventListener('paste', this.#onPaste, { capture: true })
  }

  readonly #onPaste = (event: ClipboardEvent): void => {
    event.preventDefault()
    event.stopPropagation()
    const text = event.clipboardData?.getData('text/plain') ?? ''
    if (text !== '') this.#listener.onPaste(text)
  }

  /** Returns false for keys that the app, the browser or this method handles. */
  #shouldForwardKey(event: KeyboardEvent): boolean {
    if (event.type !== 'keydown') return true
    const hasModKey = hasMod(event)
    const key = shortcutKey(event).toLowerCase()
    if (this.#listener.hasEnded() && (key === 'tab' || (key === 'enter' && !hasModKey && !event.altKey))) {
      if (key === 'enter') {
        event.preventDefault()
        this.#listener.onReconnect()
      }
      return false
    }
    if (hasModKey && !event.altKey && key === 'f' && !event.shiftKey) {
      event.preventDefault()
      this.#listener.onFind()
      return false
    }
    // Handle ⌘⇧C too, or macOS would trigger the app menu's shortcut. ⌘C copies natively.
    if ((event.ctrlKey || hasModKey) && event.shiftKey && key === 'c') {
      event.preventDefault()
      if (this.selection !== '') this.#listener.onCopy(this.selection)
      return false
    }
    // Let the browser fire its paste event.
    if (event.ctrlKey && event.shiftKey && key === 'v') return false
    return !shouldBypassTerminal(event)
  }

  #openLink(event: MouseEvent, url: string): void {
    if ((event.ctrlKey || event.metaKey) && /^https?:\/\//i.test(url)) this.#listener.onLink(url)
  }

  /** xterm.js measures cells on open, so they must be remeasured if the font loads later. */
  async #remeasureAfterFontLoad(): Promise<void> {
    const { fontFamily = 'monospace', fontSize = 12 } = this.#terminal.options
    await document.fonts.load(`${fontSize}px ${fontFamily}`).catch(() => [])
    if (!this.#container.isConnected) return
    this.#terminal.options.fontFamily = 'monospace' // Changing the font forces a remeasure.
    this.#terminal.options.fontFamily = fontFamily
    this.fit()
  }
}
