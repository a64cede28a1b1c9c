import { goTypeName, nativeTypeName } from '../values/goTypes.ts'
import { JsonMap } from '../values/json.ts'
import {
  CelError,
  isError,
  OpaqueValue,
  OptionalValue,
  type Result,
  TypeValue,
  UintValue,
  type Value,
} from '../values/value.ts'
import { lookUp, missing, missingError } from './access.ts'
import type { Attribute, Qualifier } from './attribute.ts'
import { type Frame, type NodeEvaluator, recordValue } from './frame.ts'

/** An attribute rooted at a variable or an expression's result. */
export class PathAttribute implements Attribute {
  readonly #root: NodeEvaluator
  readonly #qualifiers: Qualifier[] = []
  /** The keys, if all qualifiers are plain field selections. */
  #fields: string[] | null = []

  constructor(root: NodeEvaluator) {
    this.#root = root
  }

  addQualifier(qualifier: Qualifier): void {
    this.#qualifiers.push(qualifier)
    const { key, isOptional, isPresenceTest } = qualifier
    if (typeof key === 'string' && !isOptional && !isPresenceTest) this.#fields?.push(key)
    else this.#fields = null
  }

  resolve(frame: Frame): Result {
    const root = this.#root(frame)
    const fields = frame.trace === null ? this.#fields : null
    const nested = fields?.length && root instanceof JsonMap ? root.getNested(fields) : undefined
    if (nested === undefined) return this.#qualify(frame, root)
    for (const _ of this.#qualifiers) frame.cost.charge(1)
    return nested
  }

  #qualify(frame: Frame, root: Result): Result {
    if (root instanceof CelError) return root
    let value: Value = root
    let isOptional = false
    if (root instanceof OptionalValue) {
      if (root.value === undefined) return root
      value = unwrapOptional(root.value)
      isOptional = true
      if (this.#qualifiers.length === 0) return value === root.value ? root : OptionalValue.of(value)
    }
    for (const qualifier of this.#qualifiers) {
      isOptional ||= qualifier.isOptional
      const next = isOptional ? qualifyIfPresent(frame, value, qualifier) : qualify(frame, value, qualifier)
      if (next === missing) return OptionalValue.none
      if (next instanceof CelError) return next
      value = next
    }
    return isOptional ? OptionalValue.of(value) : value
  }
}

/** Like cel-go, unwraps nested optionals and converts a type value to its name. */
function unwrapOptional(value: Value): Value {
  if (value instanceof OptionalValue) return value.value === undefined ? null : unwrapOptional(value.value)
  return value instanceof TypeValue ? value.name : value
}

function evaluateKey(frame: Frame, { key, evaluateKey: compute, isAttributeKey }: Qualifier): Result {
  if (key !== undefined) return key
  const computed = compute === null ? null : compute(frame)
  if (isError(computed) || isKey(computed)) return computed
  const name = isAttributeKey ? nativeTypeName(computed) : goTypeName(computed)
  return new CelError(`invalid qualifier type: ${name}`)
}

/** Whether the value can be used as an index or map key. */
export const isKey = (value: Value): boolean =>
  value instanceof UintValue || ['string', 'bigint', 'number', 'boolean'].includes(typeof value)

/** Applies a required qualifier. The cost is charged even if it fails. */
function qualify(frame: Frame, value: Value, qualifier: Qualifier): Result {
  const result = lookUpQualifier(frame, value, qualifier)
  if (frame.trace !== null) recordValue(frame.trace, qualifier.id, result)
  frame.cost.charge(1)
  return result
}

function lookUpQualifier(frame: Frame, value: Value, qualifier: Qualifier): Result {
  const key = evaluateKey(frame, qualifier)
  if (key instanceof CelError) return withNodeId(key, qualifier.id)
  const child = lookUp(value, key)
  if (child instanceof CelError) return withNodeId(child, qualifier.id)
  if (qualifier.isPresenceTest) return child !== missing && !isUnset(value, key)
  return child === missing ? missingError(value, key, qualifier.id) : child
}

/** Applies an optional qualifier. An absent key costs nothing. */
function qualifyIfPresent(frame: Frame, value: Value, qualifier: Qualifier): Result | typeof missing {
  const key = evaluateKey(frame, qualifier)
  if (key instanceof CelError) return withNodeId(key, qualifier.id)
  const child = isUnset(value, key) ? missing : lookUp(value, key)
  if (frame.trace !== null)
    recordValue(frame.trace, qualifier.id, child === missing ? OptionalValue.none : child)
  if (child === missing) return missing
  if (child instanceof CelError) return withNodeId(child, qualifier.id)
  frame.cost.charge(1)
  return child
}

const isUnset = (value: Value, key: Value): boolean =>
  value instanceof OpaqueValue && typeof key === 'string' && !value.isSet(key)

export const withNodeId = (error: CelError, id: number): CelError =>
  error.nodeId === null ? new CelError(error.message, id) : error

/** `condition ? a : b`. Qualifiers apply to the selected branch. */
export class ConditionalAttribute implements Attribute {
  readonly #id: number
  readonly #condition: NodeEvaluator
  readonly #whenTrue: Attribute
  readonly #whenFalse: Attribute

  constructor(id: number, condition: NodeEvaluator, whenTrue: Attribute, whenFalse: Attribute) {
    this.#id = id
    this.#condition = condition
    this.#whenTrue = whenTrue
    this.#whenFalse = whenFalse
  }

  addQualifier(qualifier: Qualifier): void {
    this.#whenTrue.addQualifier(qualifier)
    this.#whenFalse.addQualifier(qualifier)
  }

  resolve(frame: Frame): Result {
    const condition = this.#condition(frame)
    if (condition === true) return this.#whenTrue.resolve(frame)
    if (condition === false) return this.#whenFalse.resolve(frame)
    return isError(condition) ? condition : new CelError('no such overload', this.#id)
  }
}
