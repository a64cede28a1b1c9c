import type { Policy } from '#shared/admission/model/policies.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import { type CompiledExpression, childrenOf, type Expr, expressionCostLimit } from '#shared/cel/index.ts'
import type { DeclaredVariables, ExpressionRole, PolicyCompiler } from '#shared/cel/kubernetes/index.ts'
import type { ProbeRequest } from './probeRequest.ts'

/** The serializable part of a compiled expression, which can be sent between threads. */
export type ExpressionSummary = Pick<CompiledExpression, 'source' | 'issues' | 'message' | 'expr'>

/** One compiled expression of a policy or webhook. */
export interface FieldExpression {
  readonly role: ExpressionRole
  /** The field path within the policy or the webhook entry. */
  readonly field: string
  readonly compiled: ExpressionSummary
  /** The result of a condition or validation that reads no variables. */
  readonly constant?: boolean
}

export interface ExpressionSet {
  readonly expressions: readonly FieldExpression[]
  /** Fields that were skipped because their expression is too long. */
  readonly skippedFields: readonly string[]
}

export interface RunnableExpression extends FieldExpression {
  readonly compiled: CompiledExpression
}

export interface CompiledExpressions extends ExpressionSet {
  readonly expressions: readonly RunnableExpression[]
  readonly variables: DeclaredVariables
}

/** Provides compiled expressions to checks. Pending results are empty or false. */
export interface ExpressionProvider {
  compilePolicy(policy: Policy, minor: number): ExpressionSet
  compileWebhook(webhook: Webhook, minor: number): ExpressionSet
  /** Whether a webhook's match conditions are true for a request. */
  matchesRequest(webhook: Webhook, request: ProbeRequest, minor: number): boolean
}

/** In characters. Handwritten expressions rarely exceed a few hundred. */
const maxExpressionLength = 50_000

export interface ExpressionText {
  readonly role: ExpressionRole
  readonly field: string
  readonly source: string
  /** Set only for variables. */
  readonly name?: string
}

/** All expressions of one policy or webhook, in the order in which they are compiled. */
export interface ExpressionTexts {
  readonly texts: readonly ExpressionText[]
  readonly hasParams: boolean
}

export function compile(texts: readonly ExpressionText[], compiler: PolicyCompiler): CompiledExpressions {
  const expressions: RunnableExpression[] = []
  const skippedFields: string[] = []
  for (const { role, field, source, name } of texts) {
    if (source.length > maxExpressionLength) {
      skippedFields.push(field)
      continue
    }
    const compiled = name === undefined ? compiler.compile(role, source) : compiler.addVariable(name, source)
    const constant = evaluateConstant(role, compiled)
    expressions.push({ role, field, compiled, ...(constant === undefined ? {} : { constant }) })
  }
  return { expressions, variables: compiler.variables, skippedFields }
}

/** Removes the executable parts, which cannot be sent to another thread. */
export function toSerializable({ expressions, skippedFields }: CompiledExpressions): ExpressionSet {
  return {
    expressions: expressions.map(item => {
      const { source, issues, message, expr } = item.compiled
      return { ...item, compiled: { source, issues, message, ...(expr === undefined ? {} : { expr }) } }
    }),
    skippedFields,
  }
}

export function isCondition(role: ExpressionRole): boolean {
  return role === 'webhookMatchCondition' || role === 'policyMatchCondition'
}

function evaluateConstant(role: ExpressionRole, compiled: CompiledExpression): boolean | undefined {
  if (compiled.issues.length > 0 || (!isCondition(role) && role !== 'validation')) return undefined
  if (findBuiltInVariables(compiled.expr).size > 0) return undefined
  const activation = { resolve: () => undefined }
  const { result } = compiled.evaluate({ activation, costLimit: expressionCostLimit })
  return typeof result === 'boolean' ? result : undefined
}

export function getWebhookExpressions(webhook: Webhook): ExpressionTexts {
  const texts = webhook.matchConditions.map(({ expression }, index) => ({
    role: 'webhookMatchCondition' as const,
    field: `matchConditions[${index}].expression`,
    source: expression,
  }))
  return { texts, hasParams: false }
}

export function getPolicyExpressions(policy: Policy): ExpressionTexts {
  const texts: ExpressionText[] = []
  const add = (role: ExpressionRole, field: string, source: string, name?: string): void => {
    if (source !== '')
      texts.push({ role, field: `spec.${field}`, source, ...(name === undefined ? {} : { name }) })
  }
  for (const [index, { name, expression }] of policy.variables.entries())
    add('variable', `variables[${index}].expression`, expression, name)
  for (const [index, { expression }] of policy.matchConditions.entries())
    add('policyMatchCondition', `matchConditions[${index}].expression`, expression)
  for (const [index, validation] of policy.validations.entries()) {
    add('validation', `validations[${index}].expression`, validation.expression)
    add('messageExpression', `validations[${index}].messageExpression`, validation.messageExpression)
  }
  for (const [index, { valueExpression }] of policy.auditAnnotations.entries())
    add('auditAnnotation', `auditAnnotations[${index}].valueExpression`, valueExpression)
  for (const [index, { patchType, expression }] of policy.mutations.entries()) {
    if (patchType === 'JSONPatch') add('jsonPatch', `mutations[${index}].jsonPatch.expression`, expression)
    else add('applyConfiguration', `mutations[${index}].applyConfiguration.expression`, expression)
  }
  return { texts, hasParams: policy.paramKind !== null }
}

/** Yields a node and its descendants in pre-order. */
export function* walkExpr(expr: Expr | undefined): Generator<Expr> {
  const stack = expr === undefined ? [] : [expr]
  for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
    yield node
    for (const child of childrenOf(node).toReversed()) stack.push(child)
  }
}

const builtInVariables: ReadonlySet<string> = new Set([
  'object',
  'oldObject',
  'request',
  'params',
  'namespaceObject',
  'variables',
  'authorizer',
  'authorizer.requestResource',
])

/** Returns the built-in variables that an expression references. */
export function findBuiltInVariables(expr: Expr | undefined): ReadonlySet<string> {
  const names = new Set<string>()
  for (const node of walkExpr(expr))
    if (node.kind === 'ident' && builtInVariables.has(node.name)) names.add(node.name)
  return names
}

/** Returns the value of a string literal, or null for any other node. */
export function literalText(expr: Expr | undefined): string | null {
  return expr?.kind === 'literal' && expr.literal.type === 'string' ? expr.literal.value : null
}

/** Whether an expression reads a field with this name at any depth. */
export function readsField(expr: Expr | undefined, field: string): boolean {
  for (const node of walkExpr(expr)) {
    if (node.kind === 'select' && node.field === field) return true
    if (node.kind === 'call' && node.args.some(item => literalText(item) === field)) return true
  }
  return false
}
