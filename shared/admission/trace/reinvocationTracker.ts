import { isEqual, type JsonObject } from '#shared/kube/index.ts'

/**
 * Tracks which webhooks or policies must be reinvoked in the second pass. Source: apiserver,
 * webhook/mutating/reinvocationcontext.go and policy/mutating/reinvocationcontext.go.
 */
export class ReinvocationTracker {
  readonly #invoked = new Set<string>()
  readonly #pending = new Set<string>()
  #lastOutput: JsonObject | null = null

  /** Schedules everything invoked so far for reinvocation. */
  markAllPending(): void {
    for (const key of this.#invoked) this.#pending.add(key)
    this.#invoked.clear()
  }

  /** Records an invocation that is eligible for reinvocation. */
  add(key: string): void {
    this.#invoked.add(key)
  }

  shouldReinvoke(key: string): boolean {
    return this.#pending.has(key)
  }

  /** Whether the object has changed since `setLastOutput`. */
  hasObjectChanged(object: JsonObject | null): boolean {
    return !isEqual(this.#lastOutput, object)
  }

  setLastOutput(object: JsonObject | null): void {
    this.#lastOutput = object
  }
}

/** State that the mutating chain carries from the first pass to the second. */
export interface ReinvocationState {
  readonly policies: ReinvocationTracker
  readonly webhooks: ReinvocationTracker
  needsSecondRound: boolean
}

export const createReinvocationState = (): ReinvocationState => ({
  policies: new ReinvocationTracker(),
  webhooks: new ReinvocationTracker(),
  needsSecondRound: false,
})
