import { Semaphore } from '#main/cluster/api/index.ts'
import { type EvictionVerdict, evaluateEviction, type PdbState } from '#shared/apiserver/eviction/pdb.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { OperationContext, Target } from '../targets.ts'
import { loadPdbs } from './loadPdbs.ts'

/** How long PDBs are cached. An eviction invalidates the cache earlier. */
const cacheTtlMs = 500

interface CacheEntry {
  readonly loadedAt: number
  readonly pdbs: Promise<PdbState>
}

/**
 * Rechecks PDBs before each eviction, to avoid sending requests that would be rejected. Evictions covered by
 * a PDB run one at a time per namespace.
 */
export class PdbGuard {
  readonly #ctx: OperationContext
  readonly #cache = new Map<string, CacheEntry>()
  readonly #locks = new Map<string, Semaphore>()

  constructor(ctx: OperationContext) {
    this.#ctx = ctx
  }

  /** Calls `evict` if the PDBs allow it, and returns the verdict. Errors from `evict` propagate. */
  async evictIfAllowed(pod: Target, evict: () => Promise<void>): Promise<EvictionVerdict> {
    const initialVerdict = await this.#evaluate(pod)
    if (initialVerdict.type === 'allowed' && initialVerdict.pdb === null) {
      await evict()
      return initialVerdict
    }
    const release = await this.#getLock(pod).acquire(this.#ctx.signal)
    try {
      const verdict = await this.#evaluate(pod)
      if (verdict.type !== 'allowed') return verdict
      this.#cache.delete(pod.ref.namespace)
      await evict()
      return verdict
    } finally {
      release()
    }
  }

  async #evaluate(pod: Target): Promise<EvictionVerdict> {
    try {
      return evaluateEviction(pod, await this.#getPdbs(pod))
    } catch (error) {
      if (!isAppError(error) || this.#ctx.signal.aborted) throw error
      // Attempt the eviction anyway. The API server enforces the PDBs.
      return { type: 'allowed', pdb: null }
    }
  }

  #getPdbs(pod: Target): Promise<PdbState> {
    const { namespace } = pod.ref
    const now = this.#ctx.clock.elapsed()
    const cached = this.#cache.get(namespace)
    if (cached !== undefined && now - cached.loadedAt < cacheTtlMs) return cached.pdbs
    const pdbs = loadPdbs(this.#ctx, [pod])
    this.#cache.set(namespace, { loadedAt: now, pdbs })
    return pdbs
  }

  #getLock({ ref }: Target): Semaphore {
    return getOrCreate(this.#locks, ref.namespace, () => new Semaphore(1))
  }
}
