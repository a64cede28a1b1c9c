import { type SampleServer, startSample } from './start.ts'

/** Starts the sample cluster on first use. */
export class SampleCluster {
  readonly #log: (text: string) => void
  #startPromise: Promise<SampleServer> | null = null

  constructor(log: (text: string) => void) {
    this.#log = log
  }

  /** Starts the cluster early. Any error is reported when its context is opened. */
  preload(): void {
    this.socketPath().catch(() => undefined)
  }

  async socketPath(): Promise<string> {
    const startPromise = this.#startPromise ?? startSample({ log: this.#log })
    this.#startPromise = startPromise
    try {
      return (await startPromise).socketPath
    } catch (error) {
      // Allow a retry, since the failure may be temporary (a full disk, for example).
      if (this.#startPromise === startPromise) this.#startPromise = null
      throw error
    }
  }

  async stop(): Promise<void> {
    // A failed start leaves nothing to stop, and its caller already received the error.
    const sample = await this.#startPromise?.catch(() => null)
    await sample?.stop()
  }
}
