/**
 * Runs `deny`, `pattern`, `anyPattern` and `foreach`, with Kyverno's messages.
 * Source: kyverno, pkg/engine/handlers/validation/validate_resource.go.
 */
import type { ObjectPath } from '#shared/apiserver/request/types.ts'
import { at, type Fields, fieldsOf, isMapping, isSet, listOf, textAt } from '#shared/kube/index.ts'
import { attempt, RuleError, Undetermined, wrapErrors } from './budget.ts'
import { type ConditionResult, evaluateConditions } from './conditions.ts'
import {
  describeMismatch,
  formatFailedPath,
  isSkipped,
  matchPattern,
  type PatternMismatch,
} from './pattern.ts'
import { ObjectRequired, Scope } from './scope.ts'
import { withInt64 } from './values.ts'
import { substitute } from './variables.ts'

export interface Validation {
  readonly outcome: 'pass' | 'fail' | 'skip' | 'error'
  readonly field: string
  /** Kyverno's message for a failure or an error. Otherwise Gatehouse's explanation. */
  readonly message: string
  readonly conditions?: readonly ConditionResult[]
  readonly mismatches?: readonly (PatternMismatch & { readonly field: string })[]
  /** The object or `foreach` element that the paths of `mismatches` start from. */
  readonly subject?: unknown
  /** The fields that violate Pod Security. */
  readonly paths?: readonly ObjectPath[]
}

/** A rule's `validate`, or one entry of a `foreach`. */
interface Block {
  readonly spec: Fields
  readonly field: string
  readonly scope: Scope
  /** The number of enclosing loops. */
  readonly nesting: number
  /** The element that patterns apply to, instead of the object. */
  readonly element?: Fields | undefined
}

const skip = (field: string, message: string): Validation => ({ outcome: 'skip', field, message })

export class Validator {
  readonly #name: string
  readonly #message: string
  readonly #root: Block
  /** Kyverno substitutes the rule's own patterns once, and reuses them for the old object. */
  #rootPatterns: unknown

  constructor(rule: Fields, field: string, scope: Scope) {
    this.#name = textAt(rule, 'name')
    this.#message = textAt(rule, 'validate', 'message')
    this.#root = { spec: fieldsOf(rule.validate), field: `${field}.validate`, scope, nesting: 0 }
  }

  validate(block = this.#root): Validation {
    const { spec, field, scope } = block
    const key = ['deny', 'pattern', 'anyPattern'].find(name => isSet(spec, name))
    const result = attempt(() => {
      if (key === undefined) return this.#checkLoops(block)
      return key === 'deny' ? this.#checkDeny(block) : this.#checkPatterns(block, key)
    })
    if (!(result instanceof RuleError)) return result
    return { outcome: 'error', field: `${field}.${key ?? 'foreach'}`, message: scope.mask(result.message) }
  }

  /** Returns undefined if the substitution fails. */
  #formatMessage(template: string, scope: Scope): string | undefined {
    const message = attempt(() => substitute(template, scope))
    if (message instanceof RuleError) return undefined
    if (typeof message === 'string') return scope.mask(message, template)
    return "the produced message didn't resolve to a string, check your policy definition."
  }

  #checkDeny({ spec, field: parent, scope }: Block): Validation {
    const field = `${parent}.deny`
    const { isTrue, deciding, message } = wrapErrors('failed to check deny conditions', () =>
      evaluateConditions(at(spec, 'deny', 'conditions'), `${field}.conditions`, scope),
    )
    if (!isTrue)
      return { outcome: 'pass', field, message: 'The deny conditions are not met.', conditions: deciding }
    const template = [this.#message, message].filter(Boolean).join('; ')
    const text = this.#formatMessage(template || `validation error: rule ${this.#name} failed`, scope)
    return { outcome: 'fail', field, message: text ?? message, conditions: deciding }
  }

  #checkPatterns(block: Block, key: string): Validation {
    const { spec, scope, element } = block
    const field = `${block.field}.${key}`
    const isAny = key === 'anyPattern'
    const template = isAny ? spec[key] : withInt64(spec[key])
    const patterns =
      (block === this.#root ? this.#rootPatterns : undefined) ??
      wrapErrors('variable substitution failed', () => substitute(template, scope))
    if (block === this.#root) this.#rootPatterns = patterns
    if (element === undefined && scope.isDelete) return skip(field, 'Patterns do not apply to a deletion.')
    if (element === undefined && !scope.context.request.isObjectKnown) throw new ObjectRequired()
    if (isAny && listOf(patterns).length === 0) throw new Undetermined('anyPattern has no patterns.')
    const subject = element ?? at(scope.variables, 'request', 'object')
    const mismatches = []
    for (const [index, pattern] of (isAny ? listOf(patterns) : [patterns]).entries()) {
      const mismatch = matchPattern(subject, pattern, scope.budget, element === undefined)
      if (mismatch === null) return { outcome: 'pass', field, message: 'The pattern matches.' }
      mismatches.push({ ...mismatch, index, field: isAny ? `${field}[${index}]` : field })
    }
    const failures = mismatches.filter(mismatch => !isSkipped(mismatch))
    const locate = (items: typeof failures): Partial<Validation> =>
      scope.isSensitive(spec[key]) ? {} : { mismatches: items, subject }
    if (failures[0] === undefined)
      return { ...skip(field, 'An anchor of the pattern does not match.'), ...locate(mismatches) }
    const details = failures.map(failure => {
      const rule = isAny ? `rule ${this.#name}[${failure.index}]` : `rule ${this.#name}`
      if (failure.type !== 'error')
        return `${rule} failed at path ${scope.mask(formatFailedPath(failure), spec[key])}`
      return `${rule} ${isAny ? 'failed' : 'execution error'}: ${scope.mask(describeMismatch(failure))}`
    })
    const message = this.#formatPatternMessage(details.join(' '), isAny ? null : failures[0], scope)
    const outcome = !isAny && failures[0].type === 'error' ? 'error' : 'fail'
    return { outcome, field, message, ...locate(failures) }
  }

  #formatPatternMessage(details: string, mismatch: PatternMismatch | null, scope: Scope): string {
    if (this.#message === '') return `validation error: ${details}`
    const text = this.#formatMessage(this.#message, scope)
    if (text !== undefined) return `validation error: ${text}${text.endsWith('.') ? '' : '.'} ${details}`
    const cause = mismatch === null ? details : scope.mask(describeMismatch(mismatch))
    return `validation error: variables substitution error in rule ${this.#name} execution error: ${cause}`
  }

  #checkLoops(block: Block): Validation {
    let isApplied = false
    let listError: RuleError | undefined
    for (const [position, spec] of listOf(block.spec.foreach).map(fieldsOf).entries()) {
      const list = attempt(() => block.scope.query(textAt(spec, 'list')))
      if (list instanceof RuleError) {
        if (!list.message.includes('Unknown key')) listError = list
        continue
      }
      for (const [index, element] of (Array.isArray(list) ? list : [list]).entries()) {
        if (element === null) continue
        const field = `${block.field}.foreach[${position}]`
        const result = this.#checkElement({ ...block, spec, field }, element, index)
        if (result === null || result.outcome === 'skip') continue
        if (result.outcome !== 'pass') return { ...result, message: `validation failure: ${result.message}` }
        isApplied = true
      }
    }
    const field = `${block.field}.foreach`
    if (isApplied) return { outcome: 'pass', field, message: 'All elements pass.' }
    if (listError !== undefined) throw new RuleError(`failed to evaluate list: ${listError.message}`)
    return skip(field, 'The foreach applies to no element.')
  }

  /** Returns null if the element's preconditions are not met or cannot be evaluated. */
  #checkElement(loop: Block, element: unknown, index: number): Validation | null {
    const { spec, field, nesting } = loop
    loop.scope.budget.spend(10, nesting)
    if (spec.elementScope === true && !isMapping(element))
      throw new Undetermined('elementScope is true, but an element is not a mapping.')
    const elementIndex = BigInt(index)
    const numbered = { [`element${nesting}`]: element, [`elementIndex${nesting}`]: elementIndex }
    const scope = new Scope(loop.scope.context, { element, elementIndex, ...numbered }, loop.scope)
    scope.declare(spec.context)
    const preconditions = attempt(() =>
      evaluateConditions(spec.preconditions, `${field}.preconditions`, scope),
    )
    if (preconditions instanceof RuleError || !preconditions.isTrue) return null
    const subject = spec.elementScope !== false && isMapping(element) ? element : loop.element
    return this.validate({ spec, field, scope, nesting: nesting + 1, element: subject })
  }
}
