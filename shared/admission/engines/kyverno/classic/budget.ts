/** The two ways in which an evaluation stops, and the limit on its time and memory. */
import { isMapping, matchesName } from '#shared/kube/index.ts'

/** An error that Kyverno reports too. The message is Kyverno's. */
export class RuleError extends Error {}

/** Gatehouse cannot determine the result. The message is a sentence that contains no values of the object. */
export class Undetermined extends Error {}

/** Runs `action`, and adds a prefix to the message of a `RuleError`, as Go wraps errors. */
export function wrapErrors<Result>(prefix: string, action: () => Result): Result {
  try {
    return action()
  } catch (error) {
    throw error instanceof RuleError ? new RuleError(`${prefix}: ${error.message}`) : error
  }
}

/** Returns a `RuleError` instead of throwing it. */
export function attempt<Result>(action: () => Result): Result | RuleError {
  try {
    return action()
  } catch (error) {
    if (error instanceof RuleError) return error
    throw error
  }
}

const maxSteps = 1_000_000
const maxDepth = 200
const charactersPerStep = 16

/** Limits one rule on one object. A step is one value visited, or 16 characters read or written. */
export class Budget {
  #steps = 0

  spend(steps = 1, depth = 0): void {
    this.#steps += steps
    if (this.#steps > maxSteps) throw new Undetermined('The rule exceeds the limit of 1,000,000 steps.')
    if (depth > maxDepth) throw new Undetermined(`The rule exceeds the limit of ${maxDepth} nested values.`)
  }

  spendText(length: number): void {
    this.spend(1 + length / charactersPerStep)
  }

  /** Counts shared values each time that they occur, because printing and comparing visit them each time. */
  spendValue(value: unknown, depth = 0): void {
    this.spend(typeof value === 'string' ? 1 + value.length / charactersPerStep : 1, depth)
    if (Array.isArray(value)) for (const item of value) this.spendValue(item, depth + 1)
    else if (isMapping(value)) for (const entry of Object.entries(value)) this.spendValue(entry, depth + 1)
  }

  /** Matches a pattern with `*` and `?`. */
  matches(pattern: string, text: string): boolean {
    this.spendText(pattern.length + (/[*?]/.test(pattern) ? pattern.length * text.length : 0))
    return matchesName(pattern, text)
  }
}
