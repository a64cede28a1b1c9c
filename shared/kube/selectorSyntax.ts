/** A selector syntax error. `offset` is 0-based, in UTF-16 code units. */
export interface SelectorProblem {
  readonly message: string
  readonly offset: number
}

/** A parsed selector, or the first problem found in its text. */
export type ParsedSelector<T> =
  | { readonly ok: true; readonly selector: T }
  | { readonly ok: false; readonly problem: SelectorProblem }

/** Thrown inside the parsers and converted to a result by `tryParse`. */
export class SelectorSyntaxError extends Error {
  readonly problem: SelectorProblem

  constructor(message: string, offset: number) {
    super(message)
    this.problem = { message, offset }
  }
}

export function tryParse<T>(parse: () => T): ParsedSelector<T> {
  try {
    return { ok: true, selector: parse() }
  } catch (error) {
    if (error instanceof SelectorSyntaxError) return { ok: false, problem: error.problem }
    throw error
  }
}
