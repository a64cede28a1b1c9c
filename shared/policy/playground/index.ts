/** Evaluates playground expressions against a request, with subexpression values, costs and errors. */

import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import { toRequestAttributes } from '#shared/admission/evaluation/evaluationContext.ts'
import { createValueFormatter, type ValueFormatter } from '#shared/admission/evaluation/redaction.ts'
import { findNamespace } from '#shared/admission/matching/namespace.ts'
import { getMutationPath, mutationRole, type Policy, readPolicy } from '#shared/admission/model/policies.ts'
import { matchPolicies } from '#shared/admission/trace/invocations.ts'
import { TraceRun } from '#shared/admission/trace/traceRun.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  type CompiledExpression,
  type Expr,
  explain,
  formatRuntimeType,
  getSourcePosition,
  type NodeObservation,
} from '#shared/cel/index.ts'
import {
  type AdmissionInput,
  costBudgets,
  EvaluationGroup,
  type ExpressionRole,
  type Outcome,
  PolicyCompiler,
} from '#shared/cel/kubernetes/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { walkExpr } from '#shared/policy/findings/expressions.ts'

export * from './typeCheck.ts'

/** A subexpression and its value. Offsets are in UTF-16 code units. */
export interface Subexpression {
  readonly start: number
  readonly end: number
  readonly text: string
}

export interface EvaluatedExpression {
  /** A path such as `spec.validations[0].expression`, or `expression` for a standalone one. */
  readonly field: string
  readonly source: string
  /** The checked type, such as `bool`. Empty if compilation failed. */
  readonly type: string
  readonly result:
    | { readonly type: 'value'; readonly text: string }
    | { readonly type: 'error'; readonly message: string }
    | { readonly type: 'unknown'; readonly reason: string }
  readonly cost: number
  /** The source, annotated with the values that determined the result. */
  readonly explanation: string
  /** Subexpressions in pre-order. */
  readonly parts: readonly Subexpression[]
  /** Compile errors. Line and column are 1-based, and offset is -1 if there is no position. */
  readonly issues: readonly {
    readonly message: string
    readonly line: number
    readonly column: number
    readonly offset: number
  }[]
}

export interface Evaluations {
  readonly expressions: readonly EvaluatedExpression[]
  readonly assumptions: readonly string[]
}

export interface EvaluateOptions {
  /** Polled during evaluation. Returning true aborts it with an error. */
  readonly isCanceled?: () => boolean
}

/** Evaluates an expression of any type in the environment of a validation. */
export function evaluateExpression(
  source: string,
  request: TraceRequest,
  cluster: ClusterState,
  options: EvaluateOptions = {},
): Evaluations {
  const compiler = new PolicyCompiler({ minor: cluster.minor, hasParams: false })
  const group = createBudgetGroup(
    compiler,
    createInput(request, cluster, null),
    costBudgets.validations,
    options,
  )
  const compiled = compiler.compile('variable', source)
  return { expressions: [evaluateCompiled('expression', compiled, group)], assumptions: [] }
}

/** Evaluates all of a policy's expressions. `params` is the first matching parameter, or null. */
export function evaluatePolicy(
  object: KubeObject,
  request: TraceRequest,
  cluster: ClusterState,
  options: EvaluateOptions = {},
): Evaluations {
  const policy = readPolicy(object)
  const params = resolveParams(policy, request, cluster)
  const compiler = new PolicyCompiler({ minor: cluster.minor, hasParams: policy.paramKind !== null })
  const input = createInput(request, cluster, params.object)
  const variables = policy.variables.map(({ name, expression }, index) => ({
    field: `spec.variables[${index}].expression`,
    compiled: compiler.addVariable(name, expression),
  }))
  const evaluateAll = (
    role: ExpressionRole,
    budget: number,
    sources: readonly { readonly field: string; readonly source: string }[],
  ): readonly EvaluatedExpression[] => {
    const group = createBudgetGroup(compiler, input, budget, options)
    return sources
      .filter(({ source }) => source !== '')
      .map(({ field, source }) => evaluateCompiled(field, compiler.compile(role, source), group))
  }
  const group = createBudgetGroup(compiler, input, costBudgets.validations, options)
  const { matchConditions, validations, auditAnnotations, mutations } = policy
  return {
    expressions: [
      ...variables.map(({ field, compiled }) => evaluateCompiled(field, compiled, group)),
      ...evaluateAll(
        'policyMatchCondition',
        costBudgets.matchConditions,
        collectSources(matchConditions, 'matchConditions', 'expression'),
      ),
      ...evaluateAll(
        'validation',
        costBudgets.validations,
        collectSources(validations, 'validations', 'expression'),
      ),
      ...evaluateAll(
        'messageExpression',
        costBudgets.validations,
        collectSources(validations, 'validations', 'messageExpression'),
      ),
      ...evaluateAll(
        'auditAnnotation',
        costBudgets.auditAnnotations,
        collectSources(auditAnnotations, 'auditAnnotations', 'valueExpression'),
      ),
      ...mutations.flatMap(({ patchType, expression }, index) =>
        evaluateAll(mutationRole(patchType), costBudgets.mutation, [
          { field: getMutationPath(patchType, index), source: expression },
        ]),
      ),
    ],
    assumptions: params.assumptions,
  }
}

function collectSources<Field extends string>(
  items: readonly Readonly<Record<Field, string>>[],
  listName: string,
  field: Field,
): readonly { readonly field: string; readonly source: string }[] {
  return items.map((item, index) => ({ field: `spec.${listName}[${index}].${field}`, source: item[field] }))
}

/** Expressions that share a cost budget. */
interface BudgetGroup {
  readonly evaluator: EvaluationGroup
  readonly getFormatter: (compiled: CompiledExpression) => ValueFormatter
}

function createBudgetGroup(
  compiler: PolicyCompiler,
  input: AdmissionInput,
  budget: number,
  { isCanceled }: EvaluateOptions,
): BudgetGroup {
  return {
    evaluator: new EvaluationGroup({ input, variables: compiler.variables, budget, trace: true, isCanceled }),
    getFormatter: compiled => createValueFormatter(input, compiled),
  }
}

function createInput(
  request: TraceRequest,
  cluster: ClusterState,
  params: AdmissionInput['params'],
): AdmissionInput {
  const isNamespace = request.kind.group === '' && request.kind.kind === 'Namespace'
  const lookup = request.namespace === '' || isNamespace ? null : findNamespace(request.namespace, cluster)
  return {
    object: request.object,
    oldObject: request.oldObject,
    params,
    request: toRequestAttributes(request, request),
    namespaceObject: lookup?.type === 'found' ? lookup.namespace : null,
    authorize: cluster.authorize,
  }
}

function resolveParams(
  policy: Policy,
  request: TraceRequest,
  cluster: ClusterState,
): { readonly object: AdmissionInput['params']; readonly assumptions: readonly string[] } {
  if (policy.paramKind === null) return { object: null, assumptions: [] }
  const run = new TraceRun(request, cluster, { policyCache: new PolicyCache() })
  const invocations = matchPolicies(policy.flavor, run).flatMap(item =>
    item.type === 'invocation' && item.invocation.policy.policy.name === policy.name ? [item.invocation] : [],
  )
  const [first] = invocations
  if (first === undefined)
    return { object: null, assumptions: ['No parameter matches the request, so `params` is null.'] }
  const paramName = first.param.name === '' ? 'null' : first.param.name
  return {
    object: first.param.object,
    assumptions: [
      `\`params\` is ${paramName}, from binding ${first.binding.name}${invocations.length > 1 ? ` (the first of ${invocations.length} matching binding and parameter pairs)` : ''}.`,
    ],
  }
}

function evaluateCompiled(
  field: string,
  compiled: CompiledExpression,
  group: BudgetGroup,
): EvaluatedExpression {
  const { source, issues } = compiled
  if (issues.length > 0)
    return {
      field,
      source,
      type: '',
      result: { type: 'error', message: compiled.message },
      cost: 0,
      explanation: source,
      parts: [],
      issues: issues.map(issue => ({
        message: issue.message,
        ...(issue.offset < 0 ? { line: 1, column: 1 } : getSourcePosition(source, issue.offset)),
        offset: issue.offset,
      })),
    }
  const outcome = group.evaluator.evaluate(compiled)
  const formatter = group.getFormatter(compiled)
  const trace = outcome.kind === 'value' || outcome.kind === 'error' ? outcome.trace : noTrace
  return {
    field,
    source,
    type: formatRuntimeType(compiled.type),
    result: toResult(outcome, formatter),
    cost: outcome.kind === 'value' || outcome.kind === 'error' ? outcome.cost : 0,
    explanation:
      compiled.expr === undefined || trace.size === 0
        ? source
        : explain(source, compiled.expr, trace, formatter.formatValue).text,
    parts: compiled.expr === undefined ? [] : collectSubexpressions(compiled.expr, trace, formatter),
    issues: [],
  }
}

const noTrace: ReadonlyMap<number, NodeObservation> = new Map()

function toResult(outcome: Outcome, formatter: ValueFormatter): EvaluatedExpression['result'] {
  switch (outcome.kind) {
    case 'value':
      return { type: 'value', text: formatter.formatResult(outcome.value) }
    case 'error':
    case 'outOfBudget':
      return { type: 'error', message: formatter.formatMessage(outcome.message) }
    case 'needsAuthorization': {
      if (formatter.isSensitive)
        return {
          type: 'unknown',
          reason:
            'The result of an authorizer check is unknown. Details are hidden because they may come from a Secret.',
        }
      const { query } = outcome
      const target = query.kind === 'path' ? query.path : query.resource.resource
      return {
        type: 'unknown',
        reason: `Cannot determine whether ${query.subject.username} can ${query.verb} ${target}.`,
      }
    }
  }
}

const maxSubexpressions = 500

function collectSubexpressions(
  root: Expr,
  trace: ReadonlyMap<number, NodeObservation>,
  formatter: ValueFormatter,
): readonly Subexpression[] {
  const parts = new Map<string, Subexpression>()
  for (const expr of walkExpr(root)) {
    if (parts.size >= maxSubexpressions) break
    const { start, end } = expr
    const observed = trace.get(expr.id)
    const key = `${start} ${end}`
    if (observed !== undefined && end > start && expr.kind !== 'literal' && !parts.has(key)) {
      const { lastValue } = observed
      parts.set(key, { start, end, text: formatter.formatValue(lastValue, expr) })
    }
  }
  return [...parts.values()]
}
