import type { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import { evaluateValidatingPolicy, type PolicyDecision } from '#shared/admission/evaluation/decisions.ts'
import { type EvaluationContext, noVariables } from '#shared/admission/evaluation/evaluate.ts'
import {
  createEvaluationContext,
  findRequestNamespace,
  type MatchedTarget,
  withNamespace,
} from '#shared/admission/evaluation/evaluationContext.ts'
import { type PassedValidations, screenValidatingPolicy } from '#shared/admission/evaluation/screening.ts'
import { decodeMutated } from '#shared/admission/evaluation/versions.ts'
import { type Policy, readPolicy } from '#shared/admission/model/policies.ts'
import {
  formatConfigurationError,
  type Invocation,
  type PolicyMatchItem,
  policyStepLabels,
} from '#shared/admission/trace/invocations.ts'
import { runMutatingPolicies } from '#shared/admission/trace/mutatingPolicies.ts'
import { createReinvocationState } from '#shared/admission/trace/reinvocationTracker.ts'
import { TraceRun } from '#shared/admission/trace/traceRun.ts'
import type { ClusterState, TraceRequest, TraceStep } from '#shared/apiserver/request/types.ts'
import { getOrCreate, once } from '#shared/async/index.ts'
import { compare, listChanges } from '#shared/diff/index.ts'
import {
  formatPath,
  itemsOf,
  type JsonObject,
  type KubeObject,
  omitUndefined,
  type ResourceInfo,
  toManifestRef,
} from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { admissionKindQuery, withPolicies } from './clusterState.ts'
import { MatchCache } from './matchCache.ts'
import { getLikelyRequester } from './requester.ts'
import type { AuditEffect, AuditFinding, Coverage } from './types.ts'
import { auditWebhook } from './webhookResult.ts'

export interface AuditorOptions {
  readonly policyCache: PolicyCache
  /** The user for the simulated requests. Null for the likely requester of each object. */
  readonly user: Subject | null
  /** Names of the webhook configurations to check for matches. */
  readonly webhooks: ReadonlySet<string>
  /** Evaluate both CREATE and UPDATE for every policy and webhook. */
  readonly isExhaustive?: boolean
  /** Return true to abort expression evaluation early. */
  readonly isCanceled?: () => boolean
  /** Called with the name of what is evaluated next. */
  readonly beforePolicy?: (name: string) => void
}

export interface ObjectAuditResult {
  readonly findings: readonly AuditFinding[]
  /** The policies and webhooks that apply to the object. */
  readonly coverage: readonly Coverage[]
  /** The number of policy and webhook evaluations. */
  readonly evaluations: number
  /** The findings of the UPDATE request. */
  readonly updateFindings?: readonly AuditFinding[]
}

interface MutableAuditResult {
  readonly findings: AuditFinding[]
  readonly coverage: Coverage[]
  evaluations: number
  updateFindings?: readonly AuditFinding[]
}

/** What all policies share while they evaluate one object. */
type ObjectContext = EvaluationContext & { readonly passed: PassedValidations }

type Operation = 'CREATE' | 'UPDATE'

const maxListedFields = 6

/**
 * Evaluates policies against existing objects by simulating a CREATE, or a no-op UPDATE for policies that
 * match only updates.
 */
export class Auditor {
  readonly #clusterByOperation: readonly (readonly [Operation, ClusterState])[]
  readonly #options: AuditorOptions
  readonly #matchCaches = new Map<ClusterState, MatchCache>()

  constructor(cluster: ClusterState, options: AuditorOptions) {
    this.#options = options
    const matches = (operation: string) => (object: KubeObject) =>
      matchesOperation(getParsedPolicy(object), operation)
    const isCoveredByCreate = (object: KubeObject) =>
      options.isExhaustive !== true && matches('CREATE')(object)
    this.#clusterByOperation = [
      ['CREATE', withPolicies(cluster, matches('CREATE'))],
      ['UPDATE', withPolicies(cluster, object => !isCoveredByCreate(object) && matches('UPDATE')(object))],
    ]
  }

  audit(object: KubeObject, info: ResourceInfo): ObjectAuditResult {
    const { webhooks, isExhaustive = false } = this.#options
    const user = this.#options.user ?? getLikelyRequester(object)
    const results: MutableAuditResult = { findings: [], coverage: [], evaluations: 0 }
    const requests = this.#clusterByOperation.map(([operation, cluster]) => ({
      request: createAuditRequest(object, info, operation, user),
      cluster,
    }))
    for (const { request, cluster } of requests) {
      const start = results.findings.length
      this.#validate(request, cluster, object, results)
      this.#mutate(request, cluster, object, results)
      if (isExhaustive && request.operation === 'UPDATE')
        results.updateFindings = results.findings.slice(start)
    }
    if (webhooks.size === 0) return results
    for (const { request, cluster } of isExhaustive ? requests : requests.slice(0, 1))
      this.#matchWebhooks(request, cluster, object, results)
    return results
  }

  #validate(
    request: TraceRequest,
    cluster: ClusterState,
    object: KubeObject,
    results: MutableAuditResult,
  ): void {
    const matchCache = getOrCreate(this.#matchCaches, cluster, () => new MatchCache(cluster, this.#options))
    const createContext = (target: MatchedTarget): ObjectContext | null => {
      const namespace = findRequestNamespace(request, cluster)
      if (namespace.type === 'missing') return null
      const run = { request, cluster, isCanceled: this.#options.isCanceled }
      return {
        ...withNamespace(createEvaluationContext(run, target, noVariables), namespace),
        passed: new Map(),
      }
    }
    const getRequestContext = once(() => createContext(request))
    for (const item of matchCache.match(request)) {
      if (item.type !== 'invocation') {
        results.findings.push(...getMatchFindings(item, object))
        continue
      }
      const { invocation } = item
      this.#options.beforePolicy?.(invocation.policy.policy.name)
      const context = invocation.isEquivalent ? createContext(invocation) : getRequestContext()
      results.evaluations++
      addValidationResults(invocation, context, object, results)
    }
  }

  #mutate(
    request: TraceRequest,
    cluster: ClusterState,
    object: KubeObject,
    results: MutableAuditResult,
  ): void {
    if (itemsOf(cluster.objects(admissionKindQuery('MutatingAdmissionPolicy'))).length === 0) return
    // Apply current defaults first, so that they are not attributed to a policy. Objects stored by an older
    // server may be missing them.
    const decoded = request.object === null ? null : decodeMutated(request.object, request, cluster)
    const defaultedRequest = decoded?.type === 'decoded' ? { ...request, object: decoded.object } : request
    const run = new TraceRun(defaultedRequest, cluster, this.#options)
    this.#options.beforePolicy?.('the mutating policies')
    runMutatingPolicies(run, createReinvocationState(), /* round */ 0)
    const { steps, objects: objectVersions } = run.finish()
    for (const step of steps.filter(({ outcome }) => outcome !== 'notMatched')) {
      results.evaluations++
      results.findings.push(...getMutationFindings(step, objectVersions, object))
      results.coverage.push({
        kind: step.kind,
        policy: step.name,
        operation: request.operation,
        isEnforced: true,
      })
    }
  }

  #matchWebhooks(
    request: TraceRequest,
    cluster: ClusterState,
    object: KubeObject,
    results: MutableAuditResult,
  ): void {
    const run = new TraceRun(request, cluster, this.#options)
    for (const kind of ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration']) {
      for (const configuration of itemsOf(cluster.objects(admissionKindQuery(kind)))) {
        if (!this.#options.webhooks.has(configuration.metadata.name)) continue
        for (const hook of this.#options.policyCache.webhooks(configuration, cluster.minor)) {
          results.evaluations++
          this.#options.beforePolicy?.(hook.webhook.name)
          const result = auditWebhook(hook, run)
          if (result === null) continue
          const source = { kind, policy: configuration.metadata.name, webhook: hook.webhook.name }
          results.findings.push({ ...source, ...result, object: toManifestRef(object) })
          if (result.effect === 'called')
            results.coverage.push({ ...source, operation: request.operation, isEnforced: true })
        }
      }
    }
  }
}

const policyCache = new WeakMap<KubeObject, Policy>()

export function getParsedPolicy(object: KubeObject): Policy {
  return getOrCreate(policyCache, object, () => readPolicy(object))
}

function matchesOperation({ match }: Policy, operation: string): boolean {
  return match.rules.some(({ operations }) => operations.includes('*') || operations.includes(operation))
}

export function createAuditRequest(
  object: KubeObject,
  info: Pick<ResourceInfo, 'group' | 'version' | 'resource' | 'kind' | 'namespaced'>,
  operation: Operation,
  user: Subject,
): TraceRequest {
  const { group, version, resource, kind, namespaced } = info
  const { name, namespace = '' } = object.metadata
  const isNamespace = group === '' && resource === 'namespaces'
  const json = object as unknown as JsonObject
  return {
    operation,
    verb: operation === 'CREATE' ? 'create' : 'update',
    resource: { group, version, resource },
    kind: { group, version, kind },
    subresource: '',
    namespace: isNamespace ? name : namespaced ? namespace : '',
    name,
    object: json,
    oldObject: operation === 'CREATE' ? null : json,
    options: { kind: `${operation === 'CREATE' ? 'Create' : 'Update'}Options`, apiVersion: 'meta.k8s.io/v1' },
    user,
    dryRun: false,
    isObjectKnown: true,
  }
}

/** Returns findings for configuration errors and unknown matches. */
function getMatchFindings(
  item: Exclude<PolicyMatchItem, { type: 'invocation' }>,
  object: KubeObject,
): readonly AuditFinding[] {
  const { kind } = policyStepLabels.validating
  if (item.type === 'step') {
    const { outcome, name, binding, reason, field } = item.step
    if (outcome !== 'unknown') return []
    const source = { kind, policy: name, ...omitUndefined({ binding }) }
    const result = { effect: 'unknown', message: reason, ...omitUndefined({ field }) } as const
    return [{ ...source, ...result, object: toManifestRef(object) }]
  }
  const { policy, binding } = item.error
  return [
    {
      kind,
      policy: policy.name,
      ...(binding === null ? {} : { binding: binding.name }),
      effect: policy.failurePolicy.value === 'Ignore' ? 'error' : 'denied',
      message: formatConfigurationError(item.error),
      field: binding === null ? 'spec.paramKind' : 'spec.paramRef',
      object: toManifestRef(object),
    },
  ]
}

/** @param objectContext null if the object's namespace does not exist */
function addValidationResults(
  invocation: Invocation,
  objectContext: ObjectContext | null,
  object: KubeObject,
  { findings, coverage }: MutableAuditResult,
): void {
  if (objectContext === null) {
    findings.push(
      toFinding(invocation, object, { effect: 'unknown', message: 'The object’s namespace does not exist.' }),
    )
    return
  }
  const { policy: compiled, binding, param } = invocation
  const { unknownVariables, isCanceled, passed } = objectContext
  const input = param.object === null ? objectContext.input : { ...objectContext.input, params: param.object }
  const { variables } = compiled.expressions()
  const context = { input, unknownVariables, variables, isCanceled, omitValues: true }
  const screening = screenValidatingPolicy(compiled, context, param.object === null ? passed : new Map())
  const decision = screening === null ? evaluateValidatingPolicy(compiled, context) : null
  if (screening === 'skipped' || decision?.conditions.type === 'false') return
  coverage.push({
    kind: policyStepLabels.validating.kind,
    policy: compiled.policy.name,
    operation: input.request.operation,
    isEnforced: toEffect(binding.validationActions) === 'denied',
  })
  if (decision === null) return
  for (const result of getResults(invocation, decision)) findings.push(toFinding(invocation, object, result))
}

type Result = Pick<AuditFinding, 'effect' | 'message' | 'field'>

function toFinding({ policy, binding, param }: Invocation, object: KubeObject, result: Result): AuditFinding {
  return {
    kind: policyStepLabels.validating.kind,
    policy: policy.policy.name,
    binding: binding.name,
    ...(param.name === '' ? {} : { param: param.name }),
    object: toManifestRef(object),
    ...result,
  }
}

function getResults({ policy, binding }: Invocation, decision: PolicyDecision): readonly Result[] {
  const { failures, ignoredErrors, annotations, conditions } = decision
  const withEffect = (effect: AuditEffect, items: readonly { message: string; field: string }[]): Result[] =>
    items.map(({ message, field }) => ({ effect, message, field }))
  const unknownReason = conditions.type === 'unknown' ? conditions.reason : decision.unknownReason
  // An audit annotation error denies the request regardless of `validationActions`.
  const annotationEffect = policy.policy.failurePolicy.value === 'Ignore' ? 'error' : 'denied'
  return [
    ...withEffect(toEffect(binding.validationActions), failures),
    ...withEffect('error', ignoredErrors),
    ...withEffect(
      annotationEffect,
      annotations.filter(item => item.type === 'failed'),
    ),
    ...(unknownReason === null
      ? []
      : [{ effect: 'unknown', message: `Result unknown: ${unknownReason}.` } as const]),
  ]
}

function toEffect(actions: readonly string[]): AuditEffect {
  if (actions.includes('Deny') || actions.length === 0) return 'denied'
  return actions.includes('Warn') ? 'warned' : 'audited'
}

function getMutationFindings(
  step: TraceStep,
  objectVersions: readonly (JsonObject | null)[],
  object: KubeObject,
): readonly AuditFinding[] {
  const { outcome, name, binding, param, reason, field, status, change } = step
  const base = {
    kind: step.kind,
    policy: name,
    ...omitUndefined({ binding, param, field }),
    object: toManifestRef(object),
  }
  switch (outcome) {
    case 'mutated': {
      const fields =
        change === undefined
          ? []
          : getChangedFields(objectVersions[change.before] ?? null, objectVersions[change.after] ?? null)
      return fields.length === 0
        ? []
        : [{ ...base, effect: 'mutated', message: `Changes ${formatFields(fields)}.` }]
    }
    case 'denied':
      return [{ ...base, effect: 'denied', message: stripDenialPrefix(status?.message ?? reason) }]
    case 'error':
    case 'unknown':
      return [{ ...base, effect: outcome, message: reason }]
    default:
      return []
  }
}

function getChangedFields(before: JsonObject | null, after: JsonObject | null): readonly string[] {
  return listChanges(compare(before, after)).map(({ path }) => formatPath(path))
}

function formatFields(fields: readonly string[]): string {
  const omittedCount = fields.length - maxListedFields
  const text = fields.slice(0, maxListedFields).join(', ')
  return omittedCount > 0 ? `${text} and ${omittedCount} more fields` : text
}

/** Removes the prefix that names the object, so that identical denials can be grouped. */
function stripDenialPrefix(message: string): string {
  return message.replace(/^.*? denied request: /s, '')
}
