import { valueHashKey } from '../values/containers.ts'
import { equal } from '../values/equality.ts'
import { CelError, type Value } from '../values/value.ts'

/** Caps the work in one call, because the cost limit is checked only after the call returns. */
const maxComparisons = 1_200_000

/** A set of CEL values. Valid map keys are hashed, and other values are searched linearly. */
export class ValueSet {
  readonly #keys = new Set<string>()
  readonly #unhashable: Value[] = []
  #comparisons = 0

  constructor(values: Iterable<Value> = []) {
    for (const value of values) this.add(value)
  }

  add(value: Value): void {
    const key = valueHashKey(value)
    if (key === null) this.#unhashable.push(value)
    else this.#keys.add(key)
  }

  has(value: Value): boolean | CelError {
    const key = valueHashKey(value)
    if (key !== null) return this.#keys.has(key)
    this.#comparisons += this.#unhashable.length
    if (this.#comparisons > maxComparisons) return new CelError('too many values to compare')
    return this.#unhashable.some(other => equal(other, value))
  }
}
