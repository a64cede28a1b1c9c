import { isNamespaceResource, nameSelector } from '#main/cluster/watch/index.ts'
import type { SourcePhase } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'

/** Maximum number of per-namespace watches for a background view. */
export const maxFallbackNamespaces = 20

interface Narrowing {
  readonly namespace: string
  readonly fieldSelector?: string
}

/** Whether a cluster-wide query can be answered for single namespaces. Namespaces themselves are read by name. */
export function hasFallback(
  info: ResourceInfo,
  query: Readonly<Partial<Record<'labelSelector' | 'fieldSelector', string>>>,
): boolean {
  return info.namespaced || (isNamespaceResource(info) && !query.labelSelector && !query.fieldSelector)
}

/** The fields that limit such a query to one namespace. */
export function narrowTo(info: ResourceInfo, namespace: string): Narrowing {
  return info.namespaced ? { namespace } : { namespace: '', fieldSelector: nameSelector(namespace) }
}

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

  /** In the order of `watches`. */
  get namespaces(): readonly string[] {
    return [...this.#watches.keys()]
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
