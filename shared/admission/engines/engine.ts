/** The supported policy engines. Reading and evaluating their policies is pure and synchronous. */

import type { NamespaceCondition } from '#shared/admission/model/selectors.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import { once } from '#shared/async/index.ts'
import { compareNames, getListError, identityOf, itemsOf, type ResourceInfo } from '#shared/kube/index.ts'
import { gatekeeper } from './gatekeeper/engine.ts'
import { kyverno } from './kyverno/engine.ts'
import { findUserRoles } from './kyverno/roles.ts'
import { createMatchInput } from './matcher.ts'
import type {
  CheckOutcome,
  EngineCheck,
  EngineContext,
  EngineId,
  EngineObjects,
  EngineOptions,
  EnginePolicy,
  EngineResource,
  EngineResponse,
  EngineResult,
  EngineState,
  PolicyEngine,
  RegoQuery,
} from './model.ts'
import { mismatchToOutcome } from './outcomes.ts'

export const policyEngines: Readonly<Record<EngineId, PolicyEngine>> = { kyverno, gatekeeper }

/** Returns the served policy, constraint and exception resources, one version each. */
export function getEngineResources({ resources }: ServedResources): readonly ResourceInfo[] {
  const engines = Object.values(policyEngines)
  const engineResources = resources.filter(info => engines.some(engine => engine.ownsResource(info)))
  return [...Map.groupBy(engineResources, ({ group, kind }) => `${group}/${kind}`).values()].flatMap(
    versions => versions.find(({ preferred }) => preferred) ?? versions.slice(0, 1),
  )
}

/**
 * Loads the policies and exceptions of all engines. Kinds that cannot be listed are recorded in `gaps`.
 * Engine configuration is read later, and only when a rule needs it.
 * @param isOffline the objects come from test files, so no engine is installed and exceptions are enabled
 */
export function readEngines(source: EngineObjects, isOffline = false): EngineState {
  const resources = getEngineResources(source.servedApis)
  const gaps: EngineState['gaps'][number][] = []
  const installations = Object.values(policyEngines).flatMap(engine => {
    const engineResources = resources.filter(engine.ownsResource)
    for (const group of source.servedApis.failedGroups)
      if (group.includes(`${engine.id}.`))
        gaps.push({ engine: engine.id, kind: group, reason: `API discovery failed for ${group}.` })
    const objects = engineResources.flatMap(
      ({ group, version, resource, kind }): readonly EngineResource[] => {
        const result = source.objects({ group, version, kind, namespace: '', name: '' })
        const reason = result.state === 'loading' ? `Loading ${kind} objects.` : getListError(result)?.message
        if (reason !== undefined) gaps.push({ engine: engine.id, kind, reason })
        return itemsOf(result).map(object => {
          const { namespace, name } = identityOf(object)
          return { kind, object, ref: { resource: { group, version, resource }, namespace, name } }
        })
      },
    )
    objects.sort((a, b) => compareNames(a.kind, b.kind) || compareNames(a.ref.name, b.ref.name))
    return engineResources.length === 0 ? [] : [engine.read(objects, source, isOffline)]
  })
  return {
    installations,
    gaps,
    policies: installations.flatMap(({ policies }) => policies),
    exceptions: installations.flatMap(({ exceptions }) => exceptions),
  }
}

/** Returns the engine that owns a policy webhook, or null. */
export function findWebhookEngine(webhook: Webhook): EngineId | null {
  return Object.values(policyEngines).find(engine => engine.ownsWebhook(webhook))?.id ?? null
}

export function getWebhookPath({ client }: Webhook): string {
  if (client.type === 'neither') return ''
  return client.type === 'service' ? client.service.path : client.url.replace(/^\w+:\/\/[^/]*/, '')
}

/** Returns the engine's default webhook path, for manifests that omit it. */
function getDefaultPath({ name, phase }: Webhook): string {
  if (name.endsWith('.gatekeeper.sh')) return phase === 'mutating' ? '/v1/mutate' : '/v1/admit'
  const [, type, failurePolicy] = /^(validate|mutate)\.kyverno\.svc-(fail|ignore)$/.exec(name) ?? []
  return type === undefined ? '' : `/${type}/${failurePolicy}`
}

/** Returns whether the engine evaluates a check (one policy rule) when this webhook is called. */
export function isServedBy(policy: EnginePolicy, check: EngineCheck, webhook: Webhook): boolean {
  if (check.webhook?.phase !== webhook.phase || !policyEngines[policy.engine].ownsWebhook(webhook))
    return false
  const actualPath = getWebhookPath(webhook) || getDefaultPath(webhook)
  const { path } = check.webhook
  if (actualPath === path || (/^\/(validate|mutate)$/.test(actualPath) && path.startsWith(actualPath)))
    return true
  // Kyverno's CEL policies share a webhook, whose path lists all their names.
  const [, prefix] = /^(\/n?(?:[vmg]pol|ivpol\/\w+)\/)/.exec(path) ?? []
  return (
    prefix !== undefined &&
    actualPath.startsWith(prefix) &&
    actualPath.slice(prefix.length).split('/').includes(policy.ref.name)
  )
}

/** The check's namespace conditions plus engine-wide exemptions. Incomplete if the exemptions are unknown. */
export function getNamespaceConditions(
  state: EngineState,
  policy: EnginePolicy,
  check: EngineCheck,
): { readonly conditions: readonly NamespaceCondition[]; readonly isComplete: boolean } {
  const exemptions =
    state.installations.find(({ engine }) => engine === policy.engine)?.getExemptions(check) ?? null
  return { conditions: [...check.namespaces, ...(exemptions ?? [])], isComplete: exemptions !== null }
}

export interface EvaluateOptions extends EngineOptions {
  /** Selects the checks to evaluate, for example with `isServedBy`. The default is all. */
  readonly select?: (policy: EnginePolicy, check: EngineCheck) => boolean
}

/**
 * Evaluates the selected checks in order and returns at least one result for each. Each check receives the
 * object with earlier mutations applied.
 */
export function evaluateEngines(
  state: EngineState,
  originalRequest: TraceRequest,
  cluster: ClusterState,
  { select = () => true, enforcementPoint = 'admission', ...options }: EvaluateOptions = {},
): readonly EngineResult[] {
  const getKyvernoMinor = (): number | null =>
    state.installations.find(({ engine }) => engine === 'kyverno')?.version() ?? null
  const roles = once(() => options.roles ?? findUserRoles(originalRequest, cluster, getKyvernoMinor))
  const results: EngineResult[] = []
  let request = originalRequest
  let matchInput = createMatchInput(request, cluster, roles)
  for (const installation of state.installations)
    for (const policy of [
      ...installation.policies,
      ...((enforcementPoint === 'admission' && installation.placeholderPolicies) || []),
    ])
      for (const check of policy.checks) {
        if (!select(policy, check)) continue
        const context = { ...options, enforcementPoint, request, cluster, policy, installation, matchInput }
        for (const outcome of evaluateCheck(check, context)) {
          results.push({ actions: check.actions, ...outcome, policy, check })
          if (outcome.object === undefined || enforcementPoint === 'audit') continue
          request = { ...request, object: outcome.object }
          matchInput = createMatchInput(request, cluster, roles)
        }
      }
  return results
}

function evaluateCheck(check: EngineCheck, context: EngineContext): readonly CheckOutcome[] {
  const { enforcementPoint, policy, installation, matchInput } = context
  if (enforcementPoint === 'admission' && check.webhook === null)
    return [
      { outcome: 'notMatched', field: check.rule.field, reason: 'The rule does not run during admission.' },
    ]
  const outcomes = check.evaluate(context)
  if (outcomes.every(({ outcome }) => outcome === 'notMatched')) return outcomes
  if (enforcementPoint !== 'test' && policy.generated?.replacesWebhook && check.rule.language === 'cel') {
    const { kind, name } = policy.generated
    return [{ outcome: 'skip', field: 'status', reason: `The generated ${kind} ${name} applies instead.` }]
  }
  const exclusion = installation.filter(check, enforcementPoint)(matchInput)
  if (exclusion?.type === 'no') return [mismatchToOutcome(exclusion)]
  const isNotReady =
    enforcementPoint === 'admission' &&
    [policy, check.binding].some(resource => resource?.readiness.state === 'notReady')
  const uncertainty =
    exclusion?.reason ?? (isNotReady ? 'The policy is not ready, so the engine may not enforce it.' : null)
  return uncertainty === null ? outcomes : outcomes.map(outcome => ({ ...outcome, uncertainty }))
}

/** Predicts a webhook's response from the results of the checks that it serves. */
export function predictEngineResponse(
  state: EngineState,
  engine: EngineId,
  results: readonly EngineResult[],
  request: TraceRequest,
): EngineResponse {
  const { buildResponse } = policyEngines[engine]
  const response = buildResponse(results, request)
  const gaps = state.gaps.filter(gap => gap.engine === engine)
  if (response.denial !== null) {
    const certainResponse = buildResponse(
      results.filter(({ uncertainty }) => uncertainty === undefined),
      request,
    )
    const couldBeExempt = gaps.some(({ kind }) => kind === 'PolicyException')
    return { ...response, verdict: certainResponse.denial === null || couldBeExempt ? 'unknown' : 'denied' }
  }
  const isUndetermined = results.some(
    ({ outcome, actions, uncertainty, object, isActionUnknown }) =>
      isActionUnknown === true ||
      (outcome === 'notEvaluated' && actions.some(action => action === 'Deny' || action === 'Mutate')) ||
      (outcome === 'error' && actions.includes('Mutate')) ||
      (uncertainty !== undefined && object !== undefined),
  )
  return { ...response, verdict: isUndetermined || gaps.length > 0 ? 'unknown' : 'allowed' }
}

/** Wraps a `rego` option so that it adds each query without a result to `queries`. */
export function collectPendingQueries(
  getResult: NonNullable<EngineOptions['rego']>,
  queries: RegoQuery[],
): NonNullable<EngineOptions['rego']> {
  return query => {
    const result = getResult(query)
    if (result === undefined) queries.push(query)
    return result
  }
}
