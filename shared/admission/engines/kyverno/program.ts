/** Compiles and runs CEL in Kyverno's dialect. Source: kyverno, pkg/cel/policies/{vpol,mpol}/compiler. */

import { LRUCache } from 'lru-cache'
import type { PolicyExpressions } from '#shared/admission/evaluation/compiled.ts'
import {
  type EvaluationContext,
  evaluateConditions,
  TracingEvaluator,
} from '#shared/admission/evaluation/evaluate.ts'
import { mutate } from '#shared/admission/evaluation/mutation.ts'
import { hiddenText } from '#shared/admission/evaluation/redaction.ts'
import { getMutationPath, mutationRole, type Policy, readPolicy } from '#shared/admission/model/policies.ts'
import { toGoJson } from '#shared/apiserver/go/index.ts'
import type { ExpressionTrace } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import type { CompiledExpression } from '#shared/cel/index.ts'
import {
  costBudgets,
  createKyvernoValues,
  type KyvernoHost,
  kyvernoDialects,
  PolicyCompiler,
} from '#shared/cel/kubernetes/index.ts'
import {
  type Fields,
  findObject,
  type GroupVersionKind,
  getListError,
  itemsOf,
  parseApiVersion,
} from '#shared/kube/index.ts'
import type { CheckOutcome, EngineContext } from '../model.ts'
import {
  createCelContext,
  engineMinorVersion,
  notEvaluated,
  objectRequiredOutcome,
  unknownInputOutcome,
} from '../outcomes.ts'

export interface Program extends PolicyExpressions {
  readonly type: 'validate' | 'mutate'
  readonly policy: Policy
  /** The first expression that does not compile. */
  readonly compileError: { readonly field: string; readonly compiled: CompiledExpression } | undefined
}

export type AllowLists = Pick<KyvernoHost, 'allowedImages' | 'allowedValues'>

const programCache = new LRUCache<string, Program>({ max: 4000 })

export function compileProgram(spec: Fields, type: Program['type']): Program {
  return getOrCreate(programCache, `${type} ${toGoJson(spec)}`, () => compile(spec, type))
}

const getAnnotationPath = (index: number): string => `spec.auditAnnotations[${index}].valueExpression`

function compile(spec: Fields, type: Program['type']): Program {
  const policy = readPolicy({ apiVersion: '', kind: '', metadata: { name: '' }, spec })
  const compiler = new PolicyCompiler({
    minor: engineMinorVersion,
    hasParams: false,
    dialect: kyvernoDialects[type],
  })
  let compileError: Program['compileError']
  const recordIssues = (field: string, compiled: CompiledExpression): CompiledExpression => {
    if (compiled.issues.length > 0) compileError ??= { field, compiled }
    return compiled
  }
  for (const [index, { name, expression }] of policy.variables.entries())
    recordIssues(`spec.variables[${index}].expression`, compiler.addVariable(name, expression))
  const expressions = {
    variables: compiler.variables,
    auditAnnotations: policy.auditAnnotations.map(({ valueExpression }, index) =>
      recordIssues(getAnnotationPath(index), compiler.compile('auditAnnotation', valueExpression)),
    ),
    matchConditions: policy.matchConditions.map(({ expression }, index) =>
      recordIssues(
        `spec.matchConditions[${index}].expression`,
        compiler.compile('policyMatchCondition', expression),
      ),
    ),
    validations: policy.validations.map(({ expression }, index) =>
      recordIssues(`spec.validations[${index}].expression`, compiler.compile('validation', expression)),
    ),
    messageExpressions: policy.validations.map(({ messageExpression }, index) =>
      messageExpression === ''
        ? null
        : recordIssues(
            `spec.validations[${index}].messageExpression`,
            compiler.compile('messageExpression', messageExpression),
          ),
    ),
    mutations: policy.mutations.map(({ patchType, expression }, index) =>
      recordIssues(getMutationPath(patchType, index), compiler.compile(mutationRole(patchType), expression)),
    ),
  }
  return { ...expressions, type, policy, compileError }
}

/** Stops an evaluation that needs data that Gatehouse does not have. */
class MissingDataError extends Error {}

function createHost(
  { cluster, images, enforcementPoint, policy }: EngineContext,
  allowLists: AllowLists,
): KyvernoHost {
  const resolveKind = (apiVersion: string, resource: string, namespace: string): GroupVersionKind => {
    const { group, version } = parseApiVersion(apiVersion)
    const info = cluster.servedApis.resources.find(
      candidate => candidate.group === group && candidate.resource === resource,
    )
    if (info === undefined)
      throw new MissingDataError(`The policy reads ${resource}, which Gatehouse cannot find.`)
    if (info.kind === 'Secret' && enforcementPoint !== 'test')
      throw new MissingDataError('The policy reads Secrets, which Gatehouse does not load.')
    if (policy.kind.startsWith('Namespaced') && namespace !== policy.ref.namespace)
      throw new MissingDataError('The namespaced policy reads resources outside its namespace.')
    return { group, version, kind: info.kind }
  }
  return {
    ...allowLists,
    now: cluster.now,
    get: (apiVersion, resource, namespace, name) => {
      const lookup = findObject(cluster, resolveKind(apiVersion, resource, namespace), namespace, name)
      if (lookup.state === 'unknown')
        throw new MissingDataError(`The policy reads ${resource} that are not loaded.`)
      return lookup.state === 'found' ? lookup.object : null
    },
    list: (apiVersion, resource, namespace) => {
      const result = cluster.objects({ ...resolveKind(apiVersion, resource, namespace), namespace, name: '' })
      if (result.state !== 'known' || getListError(result) !== null)
        throw new MissingDataError(`The policy reads ${resource} that are not loaded.`)
      return itemsOf(result)
    },
    imageMetadata: image => {
      if (!images?.has(image)) throw new MissingDataError('The policy reads image metadata from a registry.')
      return images.get(image)
    },
  }
}

export function runProgram(program: Program, context: EngineContext, allowLists: AllowLists): CheckOutcome {
  const base = createCelContext(context, program.variables)
  const celContext = {
    ...base,
    input: { ...base.input, extras: createKyvernoValues(createHost(context, allowLists)) },
  }
  const expressions: ExpressionTrace[] = []
  try {
    const run = program.type === 'validate' ? runValidations : runMutations
    const outcome =
      checkConditions(program, celContext, context, expressions) ??
      run(program, celContext, context, expressions)
    return { ...(checkAuditAnnotations(program, celContext, context, outcome) ?? outcome), expressions }
  } catch (error) {
    if (!(error instanceof MissingDataError)) throw error
    return { ...notEvaluated(error.message, 'spec'), expressions }
  }
}

function checkConditions(
  program: Program,
  celContext: EvaluationContext,
  context: EngineContext,
  traces: ExpressionTrace[],
): CheckOutcome | null {
  const { policy, compileError } = program
  const result = evaluateConditions(
    policy.matchConditions,
    program.matchConditions,
    celContext,
    'spec.matchConditions',
  )
  traces.push(...result.expressions)
  const field = result.type === 'true' ? '' : `spec.matchConditions[${result.index}].expression`
  if (result.type === 'false')
    return { outcome: 'skip', field, reason: `Match condition ${result.name} is false.` }
  if (compileError !== undefined) {
    const { compiled } = compileError
    if (compiled.expr === undefined) return toErrorOutcome(compiled.message, compileError.field, compiled)
    // Kyverno has libraries that Gatehouse lacks, such as http and globalContext.
    return notEvaluated(
      `Gatehouse cannot compile ${compileError.field}: ${compiled.issues[0]?.message}.`,
      compileError.field,
    )
  }
  if (result.type === 'true') return null
  if (result.type === 'unknown') return unknownInputOutcome(result.reason, field, context)
  if (program.type === 'validate' && policy.failurePolicy.value === 'Ignore')
    return {
      outcome: 'skip',
      field,
      reason: `A match condition failed, and failurePolicy is Ignore: ${result.message}`,
    }
  return toErrorOutcome(
    result.message,
    field,
    program.matchConditions[result.index],
    'failed to load context: ',
  )
}

/** Kyverno reports CEL's error without the API server's wrapping. */
function unwrapError(message: string, compiled: CompiledExpression | undefined): string {
  return message
    .replace(`expression '${compiled?.source}' resulted in error: `, '')
    .replace(/composited variable "\w+" fails to evaluate: /g, '')
}

function toErrorOutcome(
  message: string,
  field: string,
  compiled: CompiledExpression | undefined,
  prefix = 'error: ',
): CheckOutcome {
  // Kyverno does not apply the API server's cost limits.
  if (/cost limit exceeded|out of cost budget/.test(message))
    return notEvaluated('The expression exceeds Gatehouse’s cost limit.', field)
  const cause = unwrapError(message, compiled)
  return { outcome: 'error', field, reason: `Evaluation failed: ${cause}`, messages: [`${prefix}${cause}`] }
}

/** Stops at the first validation that fails. */
function runValidations(
  program: Program,
  celContext: EvaluationContext,
  context: EngineContext,
  traces: ExpressionTrace[],
): CheckOutcome {
  const evaluator = new TracingEvaluator(celContext, costBudgets.validations)
  for (const [index, compiled] of program.validations.entries()) {
    const field = `spec.validations[${index}].expression`
    const result = evaluator.evaluate(compiled, field)
    traces.push(result.trace)
    if (result.type === 'unknown') return unknownInputOutcome(result.reason, field, context)
    const evidence = result.evidence && { evidence: [result.evidence] }
    if (result.type !== 'value') return { ...toErrorOutcome(result.message, field, compiled), ...evidence }
    if (result.value === true) continue
    let message = program.policy.validations[index]?.message ?? ''
    const expression = program.messageExpressions[index]
    if (expression) {
      const messageResult = evaluator.evaluate(expression, `spec.validations[${index}].messageExpression`)
      traces.push(messageResult.trace)
      if (messageResult.type === 'value')
        message = messageResult.isSensitive ? hiddenText : String(messageResult.value)
      if (messageResult.type === 'error')
        message = `failed to evaluate message expression: ${unwrapError(messageResult.message, expression)}`
    }
    message ||= `CEL expression validation failed at index ${index}`
    return { outcome: 'fail', field, reason: message, messages: [message], ...evidence }
  }
  return { outcome: 'pass', field: 'spec.validations', reason: 'All validations pass.' }
}

/** An error in an audit annotation replaces a pass or a failure. */
function checkAuditAnnotations(
  program: Program,
  celContext: EvaluationContext,
  context: EngineContext,
  { outcome }: CheckOutcome,
): CheckOutcome | null {
  if (program.auditAnnotations.length === 0 || (outcome !== 'pass' && outcome !== 'fail')) return null
  const evaluator = new TracingEvaluator(celContext, costBudgets.auditAnnotations)
  for (const [index, compiled] of program.auditAnnotations.entries()) {
    const field = getAnnotationPath(index)
    const result = evaluator.evaluate(compiled, field)
    if (result.type === 'value' && typeof result.value === 'string') continue
    if (result.type === 'value') return notEvaluated('The audit annotation is not a string.', field)
    if (result.type === 'unknown') return unknownInputOutcome(result.reason, field, context)
    const prefix = outcome === 'pass' ? 'failed to load context' : 'error'
    const key = program.policy.auditAnnotations[index]?.key
    return toErrorOutcome(
      result.message,
      field,
      compiled,
      `${prefix}: failed to evaluate auditAnnotation '${key}': `,
    )
  }
  return null
}

function runMutations(
  program: Program,
  celContext: EvaluationContext,
  { request, cluster }: EngineContext,
  traces: ExpressionTrace[],
): CheckOutcome {
  if (!request.isObjectKnown) return objectRequiredOutcome('spec.mutations')
  let { object } = request
  if (object === null)
    return { outcome: 'skip', field: 'spec.mutations', reason: 'The request has no object to mutate.' }
  for (const [index, compiled] of program.mutations.entries()) {
    const patchType = program.policy.mutations[index]?.patchType ?? ''
    const field = getMutationPath(patchType, index)
    // Kyverno applies JSON patches without a schema.
    const lookup = patchType === 'JSONPatch' ? null : cluster.schema(request.kind)
    const schema = lookup?.state === 'known' ? lookup : ({ state: 'loading' } as const)
    const result = mutate(
      { compiled, patchType, field, object, schema },
      { ...celContext, input: { ...celContext.input, object } },
    )
    if (result.expression !== null) traces.push(result.expression)
    if (result.type === 'unknown')
      return notEvaluated(`The mutation’s result is unknown: ${result.reason}.`, field)
    if (result.type === 'fatal') return notEvaluated('Gatehouse cannot apply this patch.', field)
    if (result.type === 'failed') return toErrorOutcome(result.message, field, compiled)
    object = result.object
  }
  return { outcome: 'pass', field: 'spec.mutations', reason: 'The mutations apply.', object }
}
