/** Evaluates playground expressions against a request, with subexpression values, costs and errors. */

import { CompiledPolicies } from '#shared/admission/evaluation/compiled.ts'
import { type Telling, tellingOf } from '#shared/admission/evaluation/secrecy.ts'
import { attributesOf } from '#shared/admission/evaluation/surroundings.ts'
import { namespaceOf } from '#shared/admission/matching/namespace.ts'
import { type Policy, readPolicy } from '#shared/admission/model/policies.ts'
import { matchPolicies } from '#shared/admission/trace/invocations.ts'
import { Run } from '#shared/admission/trace/run.ts'
import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import {
  type Compiled,
  childrenOf,
  type Expr,
  explain,
  type Observed,
  placeOf,
  typeText,
} from '#shared/cel/index.ts'
import {
  type AdmissionInput,
  budgets,
  EvaluationGroup,
  type ExpressionPlace,
  type Outcome,
  PolicyCompiler,
} from '#shared/cel/kubernetes/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'

export {
  checkExpressions,
  type ExpressionGroup,
  type ExpressionIssue,
  expressionGroups,
} from './typeCheck.ts'

/** A subexpression and its value. Offsets are in UTF-16 code units. */
export interface EvaluatedPart {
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
    | { readonly type: 'unknown'; readonly why: string }
  readonly cost: number
  /** The source, annotated with the values that determined the result. */
  readonly explanation: string
  /** Subexpressions in pre-order. */
  readonly parts: readonly EvaluatedPart[]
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
  readonly isCancelled?: () => boolean
}

/** Evaluates an expression of any type in the environment of a validation. */
export function evaluateExpression(
  source: string,
  request: TraceRequest,
  world: World,
  options: EvaluateOptions = {},
): Evaluations {
  const compiler = new PolicyCompiler({ minor: world.minor, hasParams: false })
  const group = groupOf(compiler, inputOf(request, world, null), budgets.validations, options)
  const compiled = compiler.compile('variable', source)
  return { expressions: [evaluated('expression', compiled, group)], assumptions: [] }
}

/** Evaluates all of a policy's expressions. `params` is the first matching parameter, or null. */
export function evaluatePolicy(
  object: KubeObject,
  request: TraceRequest,
  world: World,
  options: EvaluateOptions = {},
): Evaluations {
  const policy = readPolicy(object)
  const params = paramsOf(policy, request, world)
  const compiler = new PolicyCompiler({ minor: world.minor, hasParams: policy.paramKind !== null })
  const input = inputOf(request, world, params.object)
  const variables = policy.variables.map(({ name, expression }, at) => ({
    field: `spec.variables[${at}].expression`,
    compiled: compiler.addVariable(name, expression),
  }))
  const evaluateAll = (
    place: ExpressionPlace,
    budget: number,
    sources: readonly { readonly field: string; readonly source: string }[],
  ): readonly EvaluatedExpression[] => {
    const group = groupOf(compiler, input, budget, options)
    return sources
      .filter(({ source }) => source !== '')
      .map(({ field, source }) => evaluated(field, compiler.compile(place, source), group))
  }
  const group = groupOf(compiler, input, budgets.validations, options)
  const { matchConditions, validations, auditAnnotations, mutations } = policy
  return {
    expressions: [
      ...variables.map(({ field, compiled }) => evaluated(field, compiled, group)),
      ...evaluateAll(
        'policyMatchCondition',
        budgets.matchConditions,
        at(matchConditions, 'matchConditions', 'expression'),
      ),
      ...evaluateAll('validation', budgets.validations, at(validations, 'validations', 'expression')),
      ...evaluateAll(
        'messageExpression',
        budgets.validations,
        at(validations, 'validations', 'messageExpression'),
      ),
      ...evaluateAll(
        'auditAnnotation',
        budgets.auditAnnotations,
        at(auditAnnotations, 'auditAnnotations', 'valueExpression'),
      ),
      ...mutations.flatMap(({ patchType, expression }, index) =>
        evaluateAll(patchType === 'JSONPatch' ? 'jsonPatch' : 'applyConfiguration', budgets.mutation, [
          {
            field: `spec.mutations[${index}].${patchType === 'JSONPatch' ? 'jsonPatch' : 'applyConfiguration'}.expression`,
            source: expression,
          },
        ]),
      ),
    ],
    assumptions: params.assumptions,
  }
}

function at<Field extends string>(
  items: readonly Readonly<Record<Field, string>>[],
  list: string,
  field: Field,
): readonly { readonly field: string; readonly source: string }[] {
  return items.map((item, index) => ({ field: `spec.${list}[${index}].${field}`, source: item[field] }))
}

/** Expressions that share a cost budget. */
interface Group {
  readonly evaluations: EvaluationGroup
  readonly telling: (compiled: Compiled) => Telling
}

function groupOf(
  compiler: PolicyCompiler,
  input: AdmissionInput,
  budget: number,
  { isCancelled }: EvaluateOptions,
): Group {
  const cancelling = isCancelled === undefined ? {} : { isCancelled }
  return {
    evaluations: new EvaluationGroup({
      input,
      variables: compiler.variables,
      budget,
      trace: true,
      ...cancelling,
    }),
    telling: compiled => tellingOf(input, compiled),
  }
}

function inputOf(request: TraceRequest, world: World, params: AdmissionInput['params']): AdmissionInput {
  const isNamespace = request.kind.group === '' && request.kind.kind === 'Namespace'
  const found = request.namespace === '' || isNamespace ? null : namespaceOf(request.namespace, world)
  return {
    object: request.object,
    oldObject: request.oldObject,
    params,
    request: attributesOf(request, request),
    namespaceObject: found?.type === 'found' ? found.namespace : null,
    authorize: world.authorize,
  }
}

function paramsOf(
  policy: Policy,
  request: TraceRequest,
  world: World,
): { readonly object: AdmissionInput['params']; readonly assumptions: readonly string[] } {
  if (policy.paramKind === null) return { object: null, assumptions: [] }
  const run = new Run(request, world, { compiled: new CompiledPolicies() })
  const invocations = matchPolicies(policy.flavour, run).flatMap(item =>
    item.type === 'invocation' && item.invocation.policy.policy.name === policy.name ? [item.invocation] : [],
  )
  const [first] = invocations
  if (first === undefined)
    return { object: null, assumptions: ['No parameter matches the request, so `params` is null.'] }
  const named = first.param.name === '' ? 'null' : first.param.name
  return {
    object: first.param.object,
    assumptions: [
      `\`params\` is ${named}, from binding ${first.binding.name}${invocations.length > 1 ? ` (the first of ${invocations.length} matching binding and parameter pairs)` : ''}.`,
    ],
  }
}

function evaluated(field: string, compiled: Compiled, group: Group): EvaluatedExpression {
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
        ...(issue.at < 0 ? { line: 1, column: 1 } : placeOf(source, issue.at)),
        offset: issue.at,
      })),
    }
  const outcome = group.evaluations.evaluate(compiled)
  const telling = group.telling(compiled)
  const trace = outcome.kind === 'value' || outcome.kind === 'error' ? outcome.trace : noTrace
  return {
    field,
    source,
    type: typeText(compiled.type),
    result: resultOf(outcome, telling),
    cost: outcome.kind === 'value' || outcome.kind === 'error' ? outcome.cost : 0,
    explanation:
      compiled.expr === undefined || trace.size === 0
        ? source
        : explain(source, compiled.expr, trace, telling.value).text,
    parts: compiled.expr === undefined ? [] : partsOf(compiled.expr, trace, telling),
    issues: [],
  }
}

const noTrace: ReadonlyMap<number, Observed> = new Map()

function resultOf(outcome: Outcome, telling: Telling): EvaluatedExpression['result'] {
  switch (outcome.kind) {
    case 'value':
      return { type: 'value', text: telling.result(outcome.value) }
    case 'error':
    case 'outOfBudget':
      return { type: 'error', message: telling.message(outcome.message) }
    case 'unanswered': {
      if (telling.isHidden)
        return {
          type: 'unknown',
          why: 'The result of an authorizer check is unknown. Details are hidden because they may come from a Secret.',
        }
      const { question } = outcome
      const about = question.kind === 'path' ? question.path : question.resource.resource
      return {
        type: 'unknown',
        why: `Cannot determine whether ${question.subject.username} can ${question.verb} ${about}.`,
      }
    }
  }
}

const mostParts = 500

function partsOf(
  root: Expr,
  trace: ReadonlyMap<number, Observed>,
  telling: Telling,
): readonly EvaluatedPart[] {
  const parts = new Map<string, EvaluatedPart>()
  const waiting: Expr[] = [root]
  for (let expr = waiting.pop(); expr !== undefined && parts.size < mostParts; expr = waiting.pop()) {
    const { start, end } = expr
    const observed = trace.get(expr.id)
    const key = `${start} ${end}`
    if (observed !== undefined && end > start && expr.kind !== 'literal' && !parts.has(key)) {
      const { last } = observed
      parts.set(key, { start, end, text: telling.value(last, expr) })
    }
    waiting.push(...[...childrenOf(expr)].reverse())
  }
  return [...parts.values()]
}
