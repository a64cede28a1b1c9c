import { isAppError } from '#shared/errors/index.ts'
import type { Setup, Target } from '../targets.ts'
import { type Budgets, budgetsOf, type Judgement, judge } from './budgets.ts'
import { Places } from './places.ts'

/** How long PDBs are cached. An eviction invalidates the cache earlier. */
const freshMillis = 500

interface Read {
  readonly at: number
  readonly budgets: Promise<Budgets>
}

/**
 * Rechecks PDBs before each eviction, to avoid sending requests that would be rejected. Evictions covered by
 * a PDB run one at a time per namespace.
 */
export class Verdicts {
  readonly #setup: Setup
  readonly #read = new Map<string, Read>()
  readonly #turns = new Map<string, Places>()

  constructor(setup: Setup) {
    this.#setup = setup
  }

  /** Calls `evict` if the PDBs allow it, and returns the verdict. Errors from `evict` propagate. */
  async ask(pod: Target, evict: () => Promise<void>): Promise<Judgement> {
    const first = await this.#judge(pod)
    if (first.type === 'free' && first.budget === null) {
      await evict()
      return first
    }
    const leave = await this.#turnOf(pod).take(this.#setup.signal)
    try {
      const judgement = await this.#judge(pod)
      if (judgement.type !== 'free') return judgement
      this.#read.delete(pod.ref.namespace)
      await evict()
      return judgement
    } finally {
      leave()
    }
  }

  async #judge(pod: Target): Promise<Judgement> {
    try {
      return judge(pod, await this.#budgets(pod))
    } catch (error) {
      if (!isAppError(error) || this.#setup.signal.aborted) throw error
      // Attempt the eviction anyway. The API server enforces the PDBs.
      return { type: 'free', budget: null }
    }
  }

  #budgets(pod: Target): Promise<Budgets> {
    const { namespace } = pod.ref
    const now = this.#setup.clock.elapsed()
    const known = this.#read.get(namespace)
    if (known !== undefined && now - known.at < freshMillis) return known.budgets
    const budgets = budgetsOf(this.#setup, [pod])
    this.#read.set(namespace, { at: now, budgets })
    return budgets
  }

  #turnOf({ ref }: Target): Places {
    const turn = this.#turns.get(ref.namespace) ?? new Places(1)
    this.#turns.set(ref.namespace, turn)
    return turn
  }
}
