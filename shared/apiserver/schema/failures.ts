import { toGoJson } from '#shared/apiserver/go/index.ts'
import { quoteGo } from '#shared/text/index.ts'
import { type FieldProblem, invalid, notSupported, problem, required, tooLong, tooMany } from './problem.ts'

/** A schema validation failure, before conversion to a field error. */
export interface Failure {
  /** Also used to deduplicate failures. */
  readonly message: string
  /** @param root The path of the validated value, or empty for the whole object. */
  readonly toProblem: (root: string) => FieldProblem
}

/** Collects failures. `matchCount` counts passed checks, to find the `anyOf` branch closest to valid. */
export class SchemaResult {
  readonly failures: Failure[] = []
  matchCount = 0

  get isValid(): boolean {
    return this.failures.length === 0
  }

  add(failure: Failure): void {
    if (!this.failures.some(({ message }) => message === failure.message)) this.failures.push(failure)
  }

  merge(other: SchemaResult): void {
    for (const failure of other.failures) this.add(failure)
    this.matchCount += other.matchCount
  }

  /** Drops the failures but keeps the match count. Used for ratcheting. */
  withoutFailures(): SchemaResult {
    const result = new SchemaResult()
    result.matchCount = this.matchCount
    return result
  }
}

/** Validators sometimes report top-level fields with a leading dot. */
function joinPath(root: string, path: string): string {
  const relativePath = path.startsWith('.') ? path.slice(1) : path
  if (relativePath === '') return root
  return root === '' ? relativePath : `${root}.${relativePath}`
}

export function typeFailure(path: string, expected: string, actual: string): Failure {
  const message = `${path} in body must be of type ${expected}: ${quoteGo(actual)}`
  return {
    message,
    toProblem: root => problem('FieldValueTypeInvalid', joinPath(root, path), actual, message),
  }
}

export const requiredFailure = (path: string): Failure => ({
  message: `${path} in body is required`,
  toProblem: root => required(joinPath(root, path)),
})

export const enumFailure = (path: string, value: unknown, values: readonly unknown[]): Failure => ({
  message: `${path} in body should be one of ${toGoJson(values)}`,
  toProblem: root =>
    notSupported(
      joinPath(root, path),
      value,
      values.map(option => (typeof option === 'string' ? option : toGoJson(option))),
    ),
})

export const tooLongFailure = (path: string, maxLength: number): Failure => ({
  message: `${path} in body should be at most ${maxLength} chars long`,
  toProblem: root => tooLong(joinPath(root, path), maxLength),
})

export const tooManyFailure = (path: string, unit: string, count: number, max: number): Failure => ({
  message: `${path} in body should have at most ${max} ${unit}`,
  toProblem: root => tooMany(joinPath(root, path), count, max),
})

export function invalidFailure(path: string, value: unknown, detail: string): Failure {
  const message = `${path} in body ${detail}`
  return { message, toProblem: root => invalid(joinPath(root, path), value ?? '', message) }
}

/** For messages that do not start with the path. */
export const customFailure = (path: string, value: unknown, message: string): Failure => ({
  message,
  toProblem: root => invalid(joinPath(root, path), value, message),
})

/** A failure that the API server does not attribute to a field. */
export const rootFailure = (message: string): Failure => ({
  message,
  toProblem: root => invalid(root, '', message),
})
