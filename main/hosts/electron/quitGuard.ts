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
  #isAsking = false

  constructor(options: QuitGuardOptions) {
    this.#options = options
  }

  get isQuitting(): boolean {
    return this.#isQuitting
  }

  /** Returns false while the confirmation prompt is open. The app quits if the user confirms. */
  mayQuit(): boolean {
    if (this.#isQuitting) return true
    if (this.#isAsking) return false
    const work = this.#options.activeWork()
    if (work.length === 0) this.#isQuitting = true
    else void this.#ask(work)
    return this.#isQuitting
  }

  /** On macOS, the app keeps running without windows. */
  mayCloseLastWindow(): boolean {
    return this.#options.platform === 'darwin' || this.mayQuit()
  }

  allWindowsClosed(): void {
    if (this.#options.platform !== 'darwin') this.quitWithoutAsking()
  }

  quitWithoutAsking(): void {
    this.#isQuitting = true
    this.#options.quit()
  }

  async #ask(work: readonly string[]): Promise<void> {
    this.#isAsking = true
    try {
      if (await this.#options.confirm(work)) this.quitWithoutAsking()
    } finally {
      this.#isAsking = false
    }
  }
}
