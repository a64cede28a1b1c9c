import type { EngineOptions, EngineResult, EngineState, RegoQuery } from '#shared/admission/engines/model.ts'
import type { ExpressionTrace, SchemaLookup, TraceRequest } from '#shared/apiserver/request/types.ts'
import { at, type Fields, isMapping, type KubeObject, type ResourceInfo, textAt } from '#shared/kube/index.ts'
import { nearestName } from '#shared/text/index.ts'

/** A path in the suite document. */
export type Path = readonly (string | number)[]

/** Thrown for a malformed test suite. */
export class SuiteError extends Error {
  readonly path: Path

  constructor(path: Path, message: string) {
    super(message)
    this.path = path
  }
}

/** Discovery and schemas of the built-in kinds. */
export interface BuiltIns {
  readonly resources: readonly ResourceInfo[]
  schema(kind: TraceRequest['kind']): Omit<Extract<SchemaLookup, { state: 'known' }>, 'state'> | null
}

export interface SuiteSource {
  readonly builtIns: BuiltIns
  readonly now: number
  /** Loads the objects in a file or folder, relative to the suite. @throws SuiteError at `path` */
  load(file: string, path: Path): readonly Fields[]
}

/** A CEL validation of a policy under test. */
export interface Validation {
  readonly kind: string
  readonly policy: string
  readonly field: string
  readonly expression: string
}

export interface CaseResult {
  readonly outcome: 'passed' | 'failed' | 'undetermined'
  /** Why the case did not pass, or an optional note if it did. */
  readonly message: string
  /** The validations that the request failed. */
  readonly failedValidations?: readonly Validation[]
  /** Rego queries that must be evaluated before the outcome is known. */
  readonly queries?: readonly RegoQuery[]
}

export interface TestCase {
  readonly name: string
  readonly path: Path
  run(rego: NonNullable<EngineOptions['rego']>): CaseResult
}

export interface Suite {
  readonly cases: readonly TestCase[]
  readonly validations: readonly Validation[]
}

export const passed: CaseResult = { outcome: 'passed', message: '' }
export const failed = (message: string): CaseResult => ({ outcome: 'failed', message })
export const undetermined = (message: string): CaseResult => ({ outcome: 'undetermined', message })

const formatPath = (path: Path): string =>
  path
    .map(segment => (typeof segment === 'number' ? `[${segment}]` : `.${segment}`))
    .join('')
    .slice(1)

/** A value of the suite document with its path. Accessors throw SuiteError for a value of the wrong type. */
export class SuiteNode {
  readonly value: unknown
  readonly path: Path

  constructor(value: unknown, path: Path = []) {
    this.value = value ?? undefined
    this.path = path
  }

  get isSet(): boolean {
    return this.value !== undefined
  }

  error(problem: string): SuiteError {
    return new SuiteError(this.path, `${formatPath(this.path) || 'The suite'} ${problem}.`)
  }

  get(key: string): SuiteNode {
    if (this.isSet && !isMapping(this.value)) throw this.error('must be a mapping')
    return new SuiteNode(at(this.value, key), [...this.path, key])
  }

  required(): SuiteNode {
    if (!this.isSet || this.value === '') throw this.error('is required')
    return this
  }

  /** Rejects other keys, so that a misspelled expectation is not ignored. */
  allowKeys(...keys: readonly string[]): SuiteNode {
    const unknownKey = Object.keys(isMapping(this.value) ? this.value : {}).find(key => !keys.includes(key))
    if (unknownKey !== undefined)
      throw this.get(unknownKey).error(`is not a known field. Use one of: ${keys.join(', ')}`)
    return this
  }

  /** Rejects only near misses of `keys`, because third-party formats gain fields over time. */
  rejectTypos(...keys: readonly string[]): SuiteNode {
    for (const key of Object.keys(isMapping(this.value) ? this.value : {})) {
      const suggestion = keys.includes(key) ? null : nearestName(key, keys)
      if (suggestion !== null) throw this.get(key).error(`is not a known field. Change it to ${suggestion}`)
    }
    return this
  }

  itemsAt(key: string): readonly SuiteNode[] {
    return this.get(key).items()
  }

  /** Rejects an empty list, which would pass without checking anything. */
  requiredItems(): readonly SuiteNode[] {
    const items = this.items()
    if (items.length === 0) throw this.error('must have at least one entry')
    return items
  }

  items(): readonly SuiteNode[] {
    if (!this.isSet) return []
    if (!Array.isArray(this.value)) throw this.error('must be a list')
    return this.value.map((item, index) => new SuiteNode(item, [...this.path, index]))
  }

  text(): string {
    if (this.isSet && typeof this.value !== 'string' && typeof this.value !== 'number')
      throw this.error('must be a string')
    return String(this.value ?? '')
  }

  /** Without a fallback, the value is required. */
  oneOf<Choice extends string>(choices: readonly Choice[], fallback?: Choice): Choice {
    const choice = this.isSet ? choices.find(item => item === this.value) : fallback
    if (choice === undefined) throw this.error(`must be one of: ${choices.join(', ')}`)
    return choice
  }

  /** Treats the value as a file path and loads the objects in that file. */
  load(source: SuiteSource): readonly KubeObject[] {
    const file = this.required().text()
    return source
      .load(file, this.path)
      .map(object => this.asObject(object, `names ${file}, which has an object that`))
  }

  asObject(object: unknown, errorPrefix = 'is an object that'): KubeObject {
    const missingKey = ['apiVersion', 'kind'].find(key => textAt(object, key) === '')
    if (missingKey !== undefined) throw this.error(`${errorPrefix} has no ${missingKey}`)
    const metadata = at(object, 'metadata')
    return (isMapping(metadata) ? object : { ...(object as Fields), metadata: {} }) as KubeObject
  }
}

export function getEngineValidations({ policies }: EngineState): readonly Validation[] {
  return policies.flatMap(({ kind, ref, rules }) =>
    rules
      .flatMap(({ expressions }) => expressions)
      .filter(({ role }) => role === 'validation')
      .map(({ field, source }) => ({ kind, policy: ref.name, field, expression: source })),
  )
}

export function getFailedValidations(results: readonly EngineResult[]): readonly Validation[] {
  return results.flatMap(({ outcome, policy, check, expressions = [] }) =>
    check.rule.expressions
      .filter(({ role }) => outcome === 'fail' && role === 'validation')
      .filter(({ field }) => expressions.some(item => item.field === field && isFalse(item)))
      .map(({ field, source }) => ({
        kind: policy.kind,
        policy: policy.ref.name,
        field,
        expression: source,
      })),
  )
}

export const isFalse = ({ result }: ExpressionTrace): boolean =>
  result.type === 'value' && result.text === 'false'

export const getRegoQueries = (results: readonly EngineResult[]): readonly RegoQuery[] =>
  results.flatMap(({ query }) => query ?? [])

/** The first path at which `actual` lacks a value of `expected`, or null. Lists must have the same length. */
export function findFirstDifference(expected: unknown, actual: unknown, path: Path = []): string | null {
  const isSameLengthList =
    Array.isArray(expected) && Array.isArray(actual) && expected.length === actual.length
  if (!isSameLengthList && !(isMapping(expected) && isMapping(actual)))
    return (expected ?? null) === (actual ?? null) ? null : formatPath(path)
  for (const [key, value] of Object.entries(expected)) {
    const segment = isSameLengthList ? Number(key) : key
    const difference = findFirstDifference(value, isSameLengthList ? actual[Number(key)] : at(actual, key), [
      ...path,
      segment,
    ])
    if (difference !== null) return difference
  }
  return null
}
