export interface QuitGuardOptions {
  readonly platform: NodeJS.Platform
  /** Describes the work that quitting would stop. */
  readonly activeWork: () => readonly string[]
  readonly confirm: (work: readonly string[]) => Promise<boolean>
  /** Starts a quit, which calls `requestQuit` again. */
  readonly quit: () => void
}

/** Decides whether the app quits, and asks the user first if work is active. */
export class QuitGuard {
  readonly #options: QuitGuardOptions
  #isQuitting = false
  #isPrompting = false

  constructor(options: QuitGuardOptions) {
    this.#options = options
  }

  get isQuitting(): boolean {
    return this.#isQuitting
  }

  /** Returns false while the confirmation prompt is open. The app quits if the user confirms. */
  requestQuit(): boolean {
    if (this.#isQuitting) return true
    if (this.#isPrompting) return false
    const work = this.#options.activeWork()
    if (work.length === 0) this.#isQuitting = true
    else void this.#prompt(work)
    return this.#isQuitting
  }

  /** On macOS, the app keeps running without windows. */
  canCloseLastWindow(): boolean {
    return this.#options.platform === 'darwin' || this.requestQuit()
  }

  allWindowsClosed(): void {
    if (this.#options.platform !== 'darwin') this.forceQuit()
  }

  forceQuit(): void {
    this.#isQuitting = true
    this.#options.quit()
  }

  async #prompt(work: readonly string[]): Promise<void> {
    this.#isPrompting = true
    try {
      if (await this.#options.confirm(work)) this.forceQuit()
    } finally {
      this.#isPrompting = false
    }
  }
}
