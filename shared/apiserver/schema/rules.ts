import { CelError } from '#shared/cel/index.ts'
import { outOfBudgetMessage, rulesCostBudget } from '#shared/cel/kubernetes/index.ts'
import { byteLength, isMapping, maxJsonDepth, ownValue } from '#shared/kube/index.ts'
import { quoteGo } from '#shared/text/index.ts'
import { Correlation, indexByKey, keyOf } from './correlation.ts'
import { resolveFieldPath } from './fieldPath.ts'
import { duplicate, type FieldProblem, forbidden, invalid, omitValue, required } from './problem.ts'
import type { CompiledRule, RuleTree } from './ruleTree.ts'
import { childPath, type StructuralSchema, type ValidationRule } from './structuralSchema.ts'

export interface RuleOutcome {
  readonly errors: readonly FieldProblem[]
  /** Failures in unchanged values, which ratcheting downgrades to warnings. */
  readonly warnings: readonly string[]
}

/** Evaluates `x-kubernetes-validations` rules. Source: `schema/cel/validation.go`. */
export function evaluateRules(tree: RuleTree | null, value: unknown, old: unknown, path = ''): RuleOutcome {
  if (tree === null) return { errors: [], warnings: [] }
  const evaluator = new RuleEvaluator()
  const current = old === null ? null : new Correlation(value, old, tree.schema)
  evaluator.visit(tree, { value, old, path, ratchet: { current, parent: null }, depth: 0 })
  return { errors: evaluator.errors, warnings: evaluator.warnings }
}

/** A schema's default must pass the rules both as an unchanged value and as a new one. */
export function evaluateDefaultRules(tree: RuleTree, value: unknown, path: string): readonly FieldProblem[] {
  const evaluator = new RuleEvaluator()
  const node = { value, old: value, path, ratchet: { current: null, parent: null }, depth: 0 }
  evaluator.visit(tree, node)
  if (evaluator.errors.length === 0) evaluator.visit(tree, { ...node, old: undefined })
  return evaluator.errors
}

/**
 * Ratcheting downgrades a failure to a warning if the value is unchanged. A value that cannot be matched to
 * an old value counts as unchanged if its parent is.
 */
interface Ratchet {
  readonly current: Correlation | null
  readonly parent: Correlation | null
}

interface ValueNode {
  readonly value: unknown
  /** Undefined if the value cannot be correlated with an old one. */
  readonly old: unknown
  readonly path: string
  readonly ratchet: Ratchet
  readonly depth: number
}

/** Since this version, messages show a scalar's value instead of its type (kubernetes#132798). */
const scalarValuesSinceMinor = 35
/** Size limit for the result of a `messageExpression`. */
const maxMessageBytes = 5120

class RuleEvaluator {
  readonly errors: FieldProblem[] = []
  readonly warnings: string[] = []
  /** Remaining CEL cost budget. Negative once evaluation has stopped. */
  #budget = rulesCostBudget

  visit(tree: RuleTree, node: ValueNode): void {
    const { value, path, ratchet, depth } = node
    if (value === null || value === undefined || depth > maxJsonDepth) return
    this.#runRules(tree, node)
    for (const branch of tree.allOf) {
      if (this.#budget < 0) return
      this.visit(branch, { ...node, ratchet: { current: null, parent: ratchet.parent }, depth: depth + 1 })
    }
    if (Array.isArray(value)) this.#visitList(tree, node, value)
    else if (isMapping(value)) {
      const old = isMapping(node.old) && isCorrelatable(tree.schema) ? node.old : {}
      const createChildNode = (name: string, fieldPath: string): ValueNode => ({
        value: ownValue(value, name),
        old: ownValue(old, name),
        path: fieldPath,
        ratchet: getChildRatchet(ratchet, name),
        depth: depth + 1,
      })
      for (const name of Object.keys(value)) {
        if (this.#budget < 0) return
        if (tree.additional !== null) this.visit(tree.additional, createChildNode(name, `${path}[${name}]`))
        const property = tree.property(name)
        if (property !== null) this.visit(property, createChildNode(name, childPath(path, name)))
      }
    }
  }

  #visitList(tree: RuleTree, { old, path, ratchet, depth }: ValueNode, list: readonly unknown[]): void {
    const { items } = tree
    if (items === null) return
    const { listType, listKeys } = tree.schema
    const oldByKey =
      Array.isArray(old) && listType === 'map' ? indexByKey(old, listKeys) : new Map<string, unknown>()
    for (const [index, value] of list.entries()) {
      if (this.#budget < 0) return
      const key = keyOf(value, listKeys)
      const current = ratchet.current
      this.visit(items, {
        value,
        old: key === null ? undefined : oldByKey.get(key),
        path: `${path}[${index}]`,
        ratchet: current === null ? ratchet : { current: current.index(index), parent: current },
        depth: depth + 1,
      })
    }
  }

  #runRules(tree: RuleTree, node: ValueNode): void {
    if (tree.rules.length === 0) return
    const { type } = tree.schema
    if (this.#budget <= 0) {
      this.#stop(invalid(node.path, type, outOfBudgetMessage))
      return
    }
    for (const compiled of tree.rules) {
      if (this.#budget < 0) return
      const { rule, ruleSpec } = compiled
      if (rule.error !== null) this.errors.push(invalid(node.path, type, `rule compile error: ${rule.error}`))
      else if (!rule.usesOldSelf || !isNil(node.old) || ruleSpec.hasOptionalOldSelf)
        this.#evaluate(tree, compiled, node)
    }
  }

  #evaluate(tree: RuleTree, compiled: CompiledRule, node: ValueNode): void {
    const { type } = tree.schema
    const { compiler, rule, ruleSpec } = compiled
    const oldSelf = isNil(node.old) ? {} : { oldSelf: node.old }
    const { result, cost } = compiler.evaluate(rule, { self: node.value, ...oldSelf })
    if (cost > this.#budget) {
      this.#stop(invalid(node.path, type, outOfBudgetMessage))
      return
    }
    this.#budget -= cost
    if (result instanceof CelError) this.#reportError(result.message, ruleSpec, type, node)
    else if (result !== true) this.#reportFailure(tree, compiled, node)
  }

  #reportError(message: string, ruleSpec: ValidationRule, type: string, node: ValueNode): void {
    const name = getRuleName(ruleSpec)
    if (message.startsWith('no such overload'))
      this.errors.push(
        invalid(
          node.path,
          type,
          `'${message}': call arguments did not match a supported operator, function or macro signature for rule: ${name}`,
        ),
      )
    else if (message.startsWith('operation cancelled: actual cost limit exceeded'))
      this.#stop(
        invalid(
          node.path,
          type,
          `'${message}': no further validation rules will be run due to call cost exceeds limit for rule: ${name}`,
        ),
      )
    else this.errors.push(invalid(node.path, type, `${message} evaluating rule: ${name}`))
  }

  #reportFailure(tree: RuleTree, compiled: CompiledRule, node: ValueNode): void {
    const { type } = tree.schema
    const { ruleSpec, rule } = compiled
    const target = resolveFieldPath(ruleSpec.fieldPath, tree.schema)
    const path = 'error' in target || target.path === '' ? node.path : childPath(node.path, target.path)
    const isRatcheted =
      !rule.usesOldSelf && (node.ratchet.current ?? node.ratchet.parent)?.isUnchanged === true
    const report = (problem: FieldProblem): void => {
      if (isRatcheted) this.warnings.push(problem.message)
      else this.errors.push(problem)
    }
    const messageResult = this.#evaluateMessage(tree, compiled, node)
    if (messageResult.type === 'outOfBudget') {
      report(invalid(path, type, messageResult.message))
      this.#budget = -1
      return
    }
    const staticMessage = ruleSpec.message.trim()
    const detail =
      messageResult.type === 'message'
        ? messageResult.message
        : staticMessage === ''
          ? `failed rule: ${getRuleName(ruleSpec)}`
          : staticMessage
    const displayValue = type === 'object' || type === 'array' ? omitValue : node.value
    const value = tree.minor >= scalarValuesSinceMinor ? displayValue : type
    report(createRuleError(ruleSpec.reason, path, value, detail))
  }

  #evaluateMessage(
    tree: RuleTree,
    { message, messageCompiler, ruleSpec }: CompiledRule,
    node: ValueNode,
  ): MessageResult {
    if (message === null) return { type: 'none' }
    const oldSelf = isNil(node.old) || !tree.usesOldSelf ? {} : { oldSelf: node.old }
    const { result, cost } = messageCompiler.evaluate(message, { self: node.value, ...oldSelf })
    if (cost > this.#budget)
      return {
        type: 'outOfBudget',
        message:
          'messageExpression evaluation failed due to running out of cost budget, no further validation rules will be run',
      }
    if (
      result instanceof CelError &&
      result.message.startsWith('operation cancelled: actual cost limit exceeded')
    )
      return {
        type: 'outOfBudget',
        message: `no further validation rules will be run due to call cost exceeds limit for messageExpression: ${quoteGo(ruleSpec.messageExpression)}`,
      }
    this.#budget -= cost
    const text = typeof result === 'string' ? result.trim() : ''
    const isUsable = text !== '' && byteLength(text) <= maxMessageBytes && !text.includes('\n')
    return isUsable ? { type: 'message', message: text } : { type: 'none' }
  }

  #stop(problem: FieldProblem): void {
    this.errors.push(problem)
    this.#budget = -1
  }
}

type MessageResult =
  | { readonly type: 'none' }
  | { readonly type: 'message' | 'outOfBudget'; readonly message: string }

const isNil = (value: unknown): boolean => value === null || value === undefined

const isCorrelatable = ({ mapType }: StructuralSchema): boolean =>
  mapType === '' || mapType === 'granular' || mapType === 'atomic'

function getChildRatchet(ratchet: Ratchet, name: string): Ratchet {
  const { current, parent } = ratchet
  if (current === null) return ratchet
  // The root `kind` and `apiVersion` are never ratcheted.
  if (parent === null && (name === 'apiVersion' || name === 'kind')) return { current: null, parent: null }
  return { current: current.key(name), parent: current }
}

const getRuleName = ({ message, rule }: ValidationRule): string => (message === '' ? rule : message).trim()

function createRuleError(reason: string, path: string, value: unknown, detail: string): FieldProblem {
  switch (reason) {
    case 'FieldValueForbidden':
      return forbidden(path, detail)
    case 'FieldValueRequired':
      return required(path, detail)
    case 'FieldValueDuplicate':
      return duplicate(path, value)
    default:
      return invalid(path, value, detail)
  }
}
