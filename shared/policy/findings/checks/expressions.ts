import type { FindingObject } from '#shared/admission/findings/types.ts'
import { type Expr, expressionCostLimit } from '#shared/cel/index.ts'
import { newestMinor } from '#shared/kube/index.ts'
import { type CheckInput, type FindingDraft, policyRef, webhookRef } from '../checkInput.ts'
import {
  type ExpressionSet,
  type FieldExpression,
  findBuiltInVariables,
  isCondition,
  walkExpr,
} from '../expressions.ts'

/** A webhook or policy that contains expressions. A policy is active if it has a binding. */
interface ExpressionOwner {
  readonly name: string
  readonly isActive: boolean
  readonly getFieldRef: (field: string) => FindingObject
  readonly compiled: ExpressionSet
}

/** Static checks of CEL expressions. */
export function checkExpressionsStatically(input: CheckInput): readonly FindingDraft[] {
  return listOwners(input).flatMap(owner =>
    owner.compiled.expressions.flatMap(expression => [
      ...checkCompiles(input, owner, expression),
      ...checkConstant(owner, expression),
      ...checkNamespaceObject(owner, expression),
      ...checkAuthorizerCost(owner, expression),
      ...checkNestedLoops(owner, expression),
    ]),
  )
}

function listOwners(input: CheckInput): readonly ExpressionOwner[] {
  const { expressions: cache, minor } = input.sources
  return [
    ...input.webhooks.webhooks.map(entry => ({
      name: `webhook ${entry.webhook.name}`,
      isActive: true,
      getFieldRef: (field: string) => webhookRef(entry, field),
      compiled: cache.compileWebhook(entry.webhook, minor),
    })),
    ...input.policies.policies.map(entry => ({
      name: `policy ${entry.policy.name}`,
      isActive: entry.bindings.length > 0,
      getFieldRef: (field: string) => policyRef(entry, field),
      compiled: cache.compilePolicy(entry.policy, minor),
    })),
  ]
}

/** Returns a note for each expression that was too long to analyze. */
export function getSkippedExpressionNotes(input: CheckInput): readonly string[] {
  return listOwners(input).flatMap(({ name, compiled }) =>
    compiled.skippedFields.map(field => `${field} of ${name} is too long to analyze.`),
  )
}

function checkCompiles(
  input: CheckInput,
  owner: ExpressionOwner,
  { field, compiled }: FieldExpression,
): readonly FindingDraft[] {
  if (compiled.issues.length === 0 || input.sources.minor > newestMinor) return []
  const text = compiled.message.length > 600 ? `${compiled.message.slice(0, 600)} …` : compiled.message
  const severity = owner.isActive ? 'high' : 'medium'
  return [{ id: 'expression-invalid', severity, objects: [owner.getFieldRef(field)], evidence: [text] }]
}

function checkConstant(
  owner: ExpressionOwner,
  { role, field, compiled, constant }: FieldExpression,
): readonly FindingDraft[] {
  const isMatchCondition = isCondition(role)
  // An always-false validation may be an intentional deny-all, so it is not reported.
  if (isMatchCondition ? constant !== false : constant !== true) return []
  const evidence = isMatchCondition
    ? [`The match condition “${compiled.source}” is always false, so ${owner.name} never runs.`]
    : [`The validation “${compiled.source}” is always true, so it never denies a request.`]
  const severity = isMatchCondition ? 'medium' : 'low'
  return [{ id: 'condition-constant', severity, objects: [owner.getFieldRef(field)], evidence }]
}

function checkNamespaceObject(
  owner: ExpressionOwner,
  { role, field, compiled }: FieldExpression,
): readonly FindingDraft[] {
  if (!isCondition(role) || !findBuiltInVariables(compiled.expr).has('namespaceObject')) return []
  const evidence = [`“${compiled.source.trim().slice(0, 300)}” in ${owner.name} reads namespaceObject.`]
  return [{ id: 'condition-namespace-object', objects: [owner.getFieldRef(field)], evidence }]
}

const authorizerCheckCost = 350_000

function checkAuthorizerCost(
  owner: ExpressionOwner,
  { field, compiled }: FieldExpression,
): readonly FindingDraft[] {
  let count = 0
  let inLoop = false
  for (const node of walkExpr(compiled.expr)) {
    if (isAuthorizerCheck(node)) count += 1
    if (node.kind === 'comprehension')
      for (const inner of walkExpr(node.step)) if (isAuthorizerCheck(inner)) inLoop = true
  }
  if (!inLoop && count * authorizerCheckCost <= expressionCostLimit) return []
  const evidence = inLoop
    ? ['The expression calls the authorizer in a loop. Three or more calls exceed the CEL cost limit.']
    : [
        `The expression calls the authorizer ${count} times, for a CEL cost of up to ${(count * authorizerCheckCost).toLocaleString('en')}. The limit is 1,000,000.`,
      ]
  return [{ id: 'cost-near-limit', objects: [owner.getFieldRef(field)], evidence }]
}

function isAuthorizerCheck(node: Expr): boolean {
  return node.kind === 'call' && node.name === 'check' && node.target !== null
}

function checkNestedLoops(
  owner: ExpressionOwner,
  { field, compiled }: FieldExpression,
): readonly FindingDraft[] {
  for (const node of walkExpr(compiled.expr)) {
    if (node.kind !== 'comprehension' || !readsObject(node.range)) continue
    for (const inner of walkExpr(node.step)) {
      if (inner.kind !== 'comprehension' || !readsObject(inner.range)) continue
      const [outerText, innerText] = [node, inner].map(({ range }) =>
        compiled.source.slice(range.start, range.end),
      )
      const evidence = [`The expression iterates over ${innerText} for each item of ${outerText}.`]
      return [{ id: 'cost-grows', objects: [owner.getFieldRef(field)], evidence }]
    }
  }
  return []
}

// Only lists from the object count, because literal lists have a fixed size.
function readsObject(range: Expr): boolean {
  const roots = findBuiltInVariables(range)
  return roots.has('object') || roots.has('oldObject')
}
