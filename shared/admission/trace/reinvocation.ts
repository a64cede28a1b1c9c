import { sameJson } from '#shared/apiserver/go/index.ts'
import type { JsonObject } from '#shared/kube/index.ts'

/**
 * Tracks which webhooks or policies must be reinvoked in the second pass. Source: apiserver,
 * webhook/mutating/reinvocationcontext.go and policy/mutating/reinvocationcontext.go.
 */
export class Reinvocation {
  readonly #ran = new Set<string>()
  readonly #due = new Set<string>()
  #last: JsonObject | null = null

  /** Schedules everything invoked so far for reinvocation. */
  requireAll(): void {
    for (const key of this.#ran) this.#due.add(key)
    this.#ran.clear()
  }

  /** Records an invocation that is eligible for reinvocation. */
  add(key: string): void {
    this.#ran.add(key)
  }

  isDue(key: string): boolean {
    return this.#due.has(key)
  }

  /** Whether the object has changed since `setLastOutput`. */
  isChanged(object: JsonObject | null): boolean {
    return !sameJson(this.#last, object)
  }

  leave(object: JsonObject | null): void {
    this.#last = object
  }
}

/** State that the mutating chain carries from the first pass to the second. */
export interface Passes {
  readonly policies: Reinvocation
  readonly webhooks: Reinvocation
  isDue: boolean
}

export const newPasses = (): Passes => ({
  policies: new Reinvocation(),
  webhooks: new Reinvocation(),
  isDue: false,
})
