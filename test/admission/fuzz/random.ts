import { createRandom } from '../../live/celRandom.ts'

/** A seeded random generator. */
export class Random {
  readonly #random: () => number

  constructor(seed: number) {
    this.#random = createRandom(seed)
  }

  /** Returns an integer in [0, limit). */
  int(limit: number): number {
    return Math.floor(this.#random() * limit)
  }

  chance(probability: number): boolean {
    return this.#random() < probability
  }

  pick<T>(items: readonly T[]): T {
    const picked = items[this.int(items.length)]
    if (picked === undefined) throw new Error('cannot pick from an empty list')
    return picked
  }

  /** Returns between 1 and `max` distinct items, in their original order. */
  sample<T>(items: readonly T[], max = items.length): readonly T[] {
    const count = 1 + this.int(Math.min(max, items.length))
    const remaining = [...items]
    const picked = new Set<T>()
    while (picked.size < count) picked.add(remaining.splice(this.int(remaining.length), 1)[0] as T)
    return items.filter(item => picked.has(item))
  }

  /** Returns `fields()` with the given probability, otherwise `{}`. */
  maybe<T extends object>(probability: number, fields: () => T): T | Record<never, never> {
    return this.chance(probability) ? fields() : {}
  }

  times<T>(count: number, make: (index: number) => T): readonly T[] {
    return Array.from({ length: count }, (_, index) => make(index))
  }
}
