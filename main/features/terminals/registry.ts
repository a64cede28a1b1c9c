import { randomUUID } from 'node:crypto'
import { type Clock, Observable } from '#shared/async/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { LeftoverPod, TerminalList } from '#shared/ipc/index.ts'
import { LiveTerminal } from './liveTerminal.ts'
import type { Size, TerminalSource } from './terminalSource.ts'

interface RegistryOptions {
  readonly clock: Clock
  readonly onInternalError: (error: unknown) => void
}

/** Each terminal uses a connection and buffers up to 1 MB of output. */
const maxTerminals = 50

/** Tracks all terminals, whether or not a page is showing them. */
export class TerminalRegistry {
  readonly list = new Observable<TerminalList>({ terminals: [], leftoverPods: [] })
  readonly #options: RegistryOptions
  readonly #terminals = new Map<string, LiveTerminal>()
  #reservedCount = 0
  #leftoverPods: readonly LeftoverPod[] = []

  constructor(options: RegistryOptions) {
    this.#options = options
  }

  /**
   * Reserves a terminal slot and returns a function that releases it.
   * @throws AppError `invalid` if the limit is reached
   */
  reserve(): () => void {
    this.#assertCapacity()
    this.#reservedCount += 1
    let isReserved = true
    return () => {
      if (isReserved) this.#reservedCount -= 1
      isReserved = false
    }
  }

  #assertCapacity(): void {
    if (this.#terminals.size + this.#reservedCount < maxTerminals) return
    const message = `You have reached the limit of ${maxTerminals} terminals. Close a terminal first.`
    throw appError('invalid', message, 'TooManyTerminals')
  }

  open(source: TerminalSource, size: Size): LiveTerminal {
    this.#assertCapacity()
    const id = randomUUID()
    const onChange = (): void => this.#publish()
    const terminal = new LiveTerminal({ ...this.#options, id, source, size, onChange })
    this.#terminals.set(id, terminal)
    this.#publish()
    return terminal
  }

  find(id: string): LiveTerminal | null {
    return this.#terminals.get(id) ?? null
  }

  /** @throws AppError `gone` */
  get(id: string): LiveTerminal {
    const terminal = this.find(id)
    if (terminal !== null) return terminal
    throw appError('gone', 'This terminal was closed.', 'NoTerminal')
  }

  close(id: string): void {
    const terminal = this.get(id)
    this.#terminals.delete(id)
    terminal.close()
    this.#publish()
  }

  closeAll(): void {
    for (const terminal of this.#terminals.values()) terminal.close()
    this.#terminals.clear()
    this.#publish()
  }

  /** Leftover debug Pods are listed only after their terminal is closed. */
  setLeftoverPods(pods: readonly LeftoverPod[]): void {
    this.#leftoverPods = pods
    this.#publish()
  }

  #publish(): void {
    const terminals = [...this.#terminals.values()].map(({ terminal }) => terminal)
    const leftoverPods = this.#leftoverPods.filter(({ id }) => !this.#terminals.has(id))
    this.list.set({ terminals, leftoverPods })
  }
}
