/** A selector syntax error. `offset` is 0-based, in UTF-16 code units. */
export interface SelectorProblem {
  readonly message: string
  readonly at: number
}

/** A parsed selector, or the first problem found in its text. */
export type ParsedSelector<T> =
  | { readonly ok: true; readonly selector: T }
  | { readonly ok: false; readonly problem: SelectorProblem }

/** Thrown inside the parsers and converted to a result by `tryParse`. */
export class Refusal extends Error {
  readonly problem: SelectorProblem

  constructor(message: string, at: number) {
    super(message)
    this.problem = { message, at }
  }
}

export function attempt<T>(read: () => T): ParsedSelector<T> {
  try {
    return { ok: true, selector: read() }
  } catch (error) {
    if (error instanceof Refusal) return { ok: false, problem: error.problem }
    throw error
  }
}
