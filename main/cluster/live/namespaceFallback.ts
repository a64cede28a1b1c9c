import type { SourcePhase } from '#shared/ipc/index.ts'

/** Maximum number of per-namespace watches for a background view. */
export const maxFallbackNamespaces = 20

/** Watches each readable namespace while a cluster-wide watch is forbidden. */
export class NamespaceFallback<Watch extends { release(): void }> {
  readonly #open: (namespace: string) => Watch
  readonly #limit: number
  readonly #watches = new Map<string, Watch>()

  constructor(open: (namespace: string) => Watch, limit: number = maxFallbackNamespaces) {
    this.#open = open
    this.#limit = limit
  }

  get watches(): readonly Watch[] {
    return [...this.#watches.values()]
  }

  /** Call with each phase of the cluster-wide watch. */
  update(phase: SourcePhase): void {
    if (phase.phase === 'live') this.release()
    if (phase.phase !== 'denied') return
    for (const namespace of phase.readableNamespaces.slice(0, this.#limit))
      if (!this.#watches.has(namespace)) this.#watches.set(namespace, this.#open(namespace))
  }

  release(): void {
    const { watches } = this
    this.#watches.clear()
    for (const watch of watches) watch.release()
  }
}
