import { randomOf } from '../../live/celRandom.ts'

/** A seeded random generator. */
export class Dice {
  readonly #random: () => number

  constructor(seed: number) {
    this.#random = randomOf(seed)
  }

  /** Returns an integer in [0, limit). */
  below(limit: number): number {
    return Math.floor(this.#random() * limit)
  }

  chance(probability: number): boolean {
    return this.#random() < probability
  }

  pick<T>(from: readonly T[]): T {
    const picked = from[this.below(from.length)]
    if (picked === undefined) throw new Error('cannot pick from an empty list')
    return picked
  }

  /** Returns between 1 and `max` distinct items, in their original order. */
  some<T>(from: readonly T[], most = from.length): readonly T[] {
    const wanted = 1 + this.below(Math.min(most, from.length))
    const left = [...from]
    const picked = new Set<T>()
    while (picked.size < wanted) picked.add(left.splice(this.below(left.length), 1)[0] as T)
    return from.filter(each => picked.has(each))
  }

  /** Returns `fields()` with the given probability, otherwise `{}`. */
  perhaps<T extends object>(probability: number, fields: () => T): T | Record<never, never> {
    return this.chance(probability) ? fields() : {}
  }

  times<T>(count: number, make: (at: number) => T): readonly T[] {
    return Array.from({ length: count }, (_, at) => make(at))
  }
}
