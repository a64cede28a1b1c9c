import type { FindingObject } from '#shared/admission/findings/types.ts'
import { type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import { isEmptySelector, type LabelSelector, selectorMatches } from '#shared/admission/model/selectors.ts'
import { expressionCostLimit } from '#shared/cel/index.ts'
import { costBudgets, EvaluationGroup, type RequestAttributes } from '#shared/cel/kubernetes/index.ts'
import { identityOf, type KubeObject, type ResourceInfo } from '#shared/kube/index.ts'
import {
  type CompiledExpressions,
  findBuiltInVariables,
  isCondition,
  type RunnableExpression,
} from './expressions.ts'

/** The result of evaluating one expression against existing objects. */
export interface SampleRun {
  /** The policy or webhook, with the field of the expression. */
  readonly expression: FindingObject
  readonly evaluatedCount: number
  readonly failedCount: number
  /** The first object for which evaluation failed, and the error. */
  readonly example: { readonly object: FindingObject; readonly message: string } | null
  readonly highestCost: number
  readonly costliestObject: FindingObject | null
  /** The simulated operation, such as `UPDATE`. */
  readonly operation: string
}

export interface ExpressionOwner {
  /** Returns a reference to a field of the policy or webhook. */
  readonly getFieldRef: (field: string) => FindingObject
  readonly compiled: CompiledExpressions
  readonly matchers: readonly {
    readonly namespaceSelector: LabelSelector
    readonly objectSelector: LabelSelector
    readonly rules: readonly Rule[]
    readonly excludeRules?: readonly Rule[]
  }[]
  /** The parameter object as JSON, or null. */
  readonly params: unknown
}

export interface SampleObject {
  readonly object: KubeObject
  readonly info: ResourceInfo
  /** Null if the object is cluster-scoped or its namespace is unknown. */
  readonly namespace: KubeObject | null
}

interface ExpressionStats {
  evaluatedCount: number
  failedCount: number
  example: SampleRun['example']
  highestCost: number
  costliestObject: FindingObject | null
}

// In order of preference. An existing object is most likely to be updated.
const operationOrder = ['UPDATE', 'CREATE', 'DELETE'] as const

/**
 * Evaluates a policy's or webhook's expressions against objects, as if each were resubmitted unchanged.
 * Expressions that need the authorizer are skipped.
 */
export class SampleEvaluator {
  readonly #owner: ExpressionOwner
  readonly #stats = new Map<RunnableExpression, ExpressionStats>()
  readonly #readsNamespace: boolean
  #operation = ''
  #skippedCount = 0

  constructor(owner: ExpressionOwner) {
    this.#owner = owner
    this.#readsNamespace = owner.compiled.expressions.some(({ compiled }) =>
      findBuiltInVariables(compiled.expr).has('namespaceObject'),
    )
  }

  /** The number of objects skipped because an expression reads their namespace, which is unknown. */
  get skippedCount(): number {
    return this.#skippedCount
  }

  /** Ignores objects that do not match. */
  add(sample: SampleObject, isCanceled: () => boolean = () => false): void {
    const operation = this.#selectOperation(sample)
    if (operation === null) return
    if (this.#readsNamespace && sample.info.namespaced && sample.namespace === null) {
      this.#skippedCount += 1
      return
    }
    this.#operation = operation
    const { compiled, params } = this.#owner
    const input = {
      object: operation === 'DELETE' ? null : sample.object,
      oldObject: operation === 'CREATE' ? null : sample.object,
      params,
      request: createRequest(sample, operation),
      namespaceObject: null,
      authorize: () => undefined,
    }
    const createGroup = (isMatchCondition: boolean): EvaluationGroup =>
      new EvaluationGroup({
        // Match conditions never see the namespace.
        input: isMatchCondition ? input : { ...input, namespaceObject: sample.namespace },
        variables: compiled.variables,
        budget: isMatchCondition ? costBudgets.matchConditions : costBudgets.validations,
        isCanceled,
      })
    const conditions = compiled.expressions.filter(({ role }) => isCondition(role))
    const conditionGroup = createGroup(true)
    const conditionResults = conditions.map(expression =>
      this.#evaluate(expression, conditionGroup, sample, isCanceled),
    )
    if (conditionResults.some(result => result !== true)) return
    const validationGroup = createGroup(false)
    for (const expression of compiled.expressions)
      if (expression.role === 'validation') this.#evaluate(expression, validationGroup, sample, isCanceled)
  }

  get results(): readonly SampleRun[] {
    return [...this.#stats].map(([{ field }, stats]) => ({
      expression: this.#owner.getFieldRef(field),
      ...stats,
      operation: this.#operation,
    }))
  }

  #selectOperation({ object, info, namespace }: SampleObject): 'UPDATE' | 'CREATE' | 'DELETE' | null {
    const { labels } = identityOf(object)
    const namespaceLabels = namespace === null ? null : identityOf(namespace).labels
    const matchedOperation = operationOrder.find(operation =>
      this.#owner.matchers.every(({ rules, excludeRules = [] }) => {
        const { group, version, resource, namespaced } = info
        const request = { operation, group, version, resource, subresource: '', namespaced }
        const anyVersion = { ...request, version: '' }
        if (excludeRules.some(rule => ruleMatches(rule, anyVersion))) return false
        return rules.length === 0 || rules.some(rule => ruleMatches(rule, request))
      }),
    )
    if (matchedOperation === undefined) return null
    const isSelected = this.#owner.matchers.every(({ namespaceSelector, objectSelector }) => {
      if (!isEmptySelector(objectSelector) && selectorMatches(objectSelector, labels) !== true) return false
      if (isEmptySelector(namespaceSelector) || !info.namespaced) return true
      return namespaceLabels !== null && selectorMatches(namespaceSelector, namespaceLabels) === true
    })
    return isSelected ? matchedOperation : null
  }

  #evaluate(
    expression: RunnableExpression,
    group: EvaluationGroup,
    { object, info }: SampleObject,
    isCanceled: () => boolean,
  ): unknown {
    const outcome = group.evaluate(expression.compiled)
    // A separate check reports compile errors.
    if (outcome.kind === 'needsAuthorization' || expression.compiled.issues.length > 0) return null
    // A canceled evaluation is inconclusive.
    if (isCanceled()) return null
    const existing = this.#stats.get(expression)
    const stats = existing ?? {
      evaluatedCount: 0,
      failedCount: 0,
      example: null,
      highestCost: 0,
      costliestObject: null,
    }
    if (existing === undefined) this.#stats.set(expression, stats)
    stats.evaluatedCount += 1
    const cost = outcome.kind === 'outOfBudget' ? expressionCostLimit : outcome.cost
    const objectRef = toFindingObject(object, info)
    if (cost > stats.highestCost) {
      stats.highestCost = cost
      stats.costliestObject = objectRef
    }
    if (outcome.kind === 'value') return outcome.value
    stats.failedCount += 1
    stats.example ??= { object: objectRef, message: outcome.message.slice(0, 600) }
    return null
  }
}

function toFindingObject(
  object: KubeObject,
  { group, version, resource, kind }: ResourceInfo,
): FindingObject {
  const { namespace, name } = identityOf(object)
  return { kind, ref: { resource: { group, version, resource }, namespace, name } }
}

function createRequest(
  { object, info }: SampleObject,
  operation: RequestAttributes['operation'],
): RequestAttributes {
  const { group, version, resource, kind } = info
  const { name, namespace } = identityOf(object)
  return {
    kind: { group, version, kind },
    resource: { group, version, resource },
    requestKind: { group, version, kind },
    requestResource: { group, version, resource },
    subResource: '',
    name,
    namespace,
    operation,
    user: { username: 'gatehouse-trial', groups: ['system:authenticated'] },
    dryRun: true,
    options: null,
  }
}
