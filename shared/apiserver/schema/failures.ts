import { goJson } from '#shared/apiserver/go/index.ts'
import { quoteGo as quote } from '#shared/text/index.ts'
import { type FieldProblem, invalid, notSupported, problem, required, tooLong, tooMany } from './problem.ts'

/** A schema validation failure, before conversion to a field error. */
export interface Failure {
  /** Also used to deduplicate failures. */
  readonly message: string
  /** @param root The path of the validated value, or empty for the whole object. */
  readonly problem: (root: string) => FieldProblem
}

/** `matchCount` is used to report the `anyOf` branch that is closest to valid. */
export class Findings {
  readonly failures: Failure[] = []
  held = 0

  get isValid(): boolean {
    return this.failures.length === 0
  }

  add(failure: Failure): void {
    if (!this.failures.some(({ message }) => message === failure.message)) this.failures.push(failure)
  }

  merge(other: Findings): void {
    for (const failure of other.failures) this.add(failure)
    this.held += other.held
  }

  /** Drops the failures but keeps the match count. Used for ratcheting. */
  forgiven(): Findings {
    const forgiven = new Findings()
    forgiven.held = this.held
    return forgiven
  }
}

/** Validators sometimes report top-level fields with a leading dot. */
function fieldOf(root: string, path: string): string {
  const bare = path.startsWith('.') ? path.slice(1) : path
  if (bare === '') return root
  return root === '' ? bare : `${root}.${bare}`
}

export function typeFailure(path: string, wanted: string, found: string): Failure {
  const message = `${path} in body must be of type ${wanted}: ${quote(found)}`
  return {
    message,
    problem: root => problem('FieldValueTypeInvalid', fieldOf(root, path), found, message),
  }
}

export const requiredFailure = (path: string): Failure => ({
  message: `${path} in body is required`,
  problem: root => required(fieldOf(root, path)),
})

export const enumFailure = (path: string, value: unknown, values: readonly unknown[]): Failure => ({
  message: `${path} in body should be one of ${goJson(values)}`,
  problem: root =>
    notSupported(
      fieldOf(root, path),
      value,
      values.map(one => (typeof one === 'string' ? one : goJson(one))),
    ),
})

export const tooLongFailure = (path: string, longest: number): Failure => ({
  message: `${path} in body should be at most ${longest} chars long`,
  problem: root => tooLong(fieldOf(root, path), longest),
})

export const tooManyFailure = (path: string, what: string, count: number, most: number): Failure => ({
  message: `${path} in body should have at most ${most} ${what}`,
  problem: root => tooMany(fieldOf(root, path), count, most),
})

export function invalidFailure(path: string, value: unknown, says: string): Failure {
  const message = `${path} in body ${says}`
  return { message, problem: root => invalid(fieldOf(root, path), value ?? '', message) }
}

/** For messages that do not start with the path. */
export const otherFailure = (path: string, value: unknown, message: string): Failure => ({
  message,
  problem: root => invalid(fieldOf(root, path), value, message),
})

/** A failure that the API server does not attribute to a field. */
export const wholeFailure = (message: string): Failure => ({
  message,
  problem: root => invalid(root, '', message),
})
