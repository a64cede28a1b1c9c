/** Finds problems in Kyverno and Gatekeeper policies, for both the Policies view and the findings list. */

import { isServedBy, policyEngines } from '#shared/admission/engines/engine.ts'
import { findTargets } from '#shared/admission/engines/kyverno/exceptions.ts'
import type {
  EngineCheck,
  EngineException,
  EnginePolicy,
  EngineResource,
  EngineState,
} from '#shared/admission/engines/model.ts'
import { createEntryFinding } from '#shared/admission/findings/entryFinding.ts'
import { checkTexts } from '#shared/admission/findings/texts/index.ts'
import type { EntryFinding } from '#shared/admission/findings/types.ts'
import { getFailureReason } from '#shared/admission/health/health.ts'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import type { PolicySnapshot } from '#shared/admission/inventory/policyInventory.ts'
import type { WebhookEntry, WebhookInputs } from '#shared/admission/inventory/webhookInventory.ts'
import type { Rule } from '#shared/admission/model/rules.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import { getListError, itemsOf, type KubeObject, listAt, matchesName, textAt } from '#shared/kube/index.ts'

export interface EngineCluster {
  readonly state: EngineState
  readonly servedApis: ServedResources
  readonly now: number
  /** The source is a snapshot that may lack objects and whole kinds. */
  readonly isPartial: boolean
  /**
   * Returns the webhooks that send requests to a policy rule. Returns null if none were found but the webhook
   * list may be incomplete.
   */
  findWebhooks(policy: EnginePolicy, check: EngineCheck): readonly WebhookEntry[] | null
  getWebhookFailure(entry: WebhookEntry): string | undefined
  /** Whether the cluster has a Kubernetes admission policy that was generated from this policy. */
  hasGeneratedPolicy(policy: EnginePolicy): boolean
}

export function createEngineCluster(
  state: EngineState,
  { servedApis, now, policies, configurations }: Pick<PolicySnapshot, 'policies'> & WebhookInputs,
  webhooks: readonly WebhookEntry[],
  health: readonly WebhookHealth[] = [],
): EngineCluster {
  const hasAllWebhooks = Object.values(configurations).every(
    result => result.state === 'known' && getListError(result) === null,
  )
  const engines = Object.values(policyEngines)
  const engineWebhooks = webhooks.filter(({ webhook }) => engines.some(engine => engine.ownsWebhook(webhook)))
  const ownerKeys = (admissionPolicy: KubeObject): readonly string[] =>
    listAt(admissionPolicy, 'metadata', 'ownerReferences').map(
      owner => `${textAt(owner, 'kind')}/${textAt(owner, 'name')}/${admissionPolicy.metadata.name}`,
    )
  const generatedKeys = new Set(Object.values(policies).flatMap(itemsOf).flatMap(ownerKeys))
  return {
    state,
    servedApis,
    now,
    isPartial: servedApis.mayLackCrds === true && servedApis.assumeComplete !== true,
    findWebhooks: (policy, check) => {
      const matching = engineWebhooks.filter(
        ({ webhook }) =>
          isServedBy(policy, check, webhook) && canOverlap(check.resources, webhook.rules, servedApis),
      )
      // Kyverno creates its webhooks at run time, so manifests do not include them.
      const isListComplete = hasAllWebhooks && policy.object.metadata.creationTimestamp !== undefined
      return matching.length > 0 || isListComplete ? matching : null
    },
    getWebhookFailure: entry =>
      getFailureReason(
        entry,
        health.find(({ id }) => id === entry.id),
      ),
    hasGeneratedPolicy: policy =>
      policy.generated !== null &&
      (policy.generated.replacesWebhook ||
        generatedKeys.has(`${policy.kind}/${policy.ref.name}/${policy.generated.name}`)),
  }
}

function canOverlap(
  rules: readonly Rule[],
  webhookRules: readonly Rule[],
  servedApis: ServedResources,
): boolean {
  const overlaps = (values: readonly string[], other: readonly string[]): boolean =>
    values.some(item => item === '*' || other.includes('*') || other.includes(item))
  const namesOf = ({ resources }: Rule): readonly string[] => resources.map(item => item.split('/')[0] ?? '')
  // Resource names may be guessed from kinds, so treat a name that is not served as a wildcard.
  const servedOrWildcard = (name: string): string =>
    servedApis.resources.some(item => item.resource === name) ? name : '*'
  return rules.some(rule =>
    webhookRules.some(
      other =>
        overlaps(rule.operations, other.operations) &&
        overlaps(rule.apiGroups, other.apiGroups) &&
        overlaps(namesOf(rule).map(servedOrWildcard), namesOf(other)),
    ),
  )
}

const problemLabels = {
  'engine-policy-not-ready': 'not ready',
  'template-errors': 'template errors',
  'template-without-constraints': 'no constraints',
  'engine-policy-not-received': 'no webhook',
  'engine-fails-open': 'fails open',
  'exception-disabled': 'exception disabled',
  'exception-expired': 'exception expired',
  'exception-matches-nothing': 'exception unused',
} as const

type EngineProblemId = keyof typeof problemLabels

export interface EngineProblem {
  readonly id: EngineProblemId
  /** The policy, constraint or exception that has the problem. */
  readonly resource: EngineResource
  readonly finding: EntryFinding
  readonly webhooks?: readonly WebhookEntry[]
}

function createProblem(id: EngineProblemId, resource: EngineResource, detail: string): EngineProblem {
  return {
    id,
    resource,
    finding: createEntryFinding(id, problemLabels[id], detail, { severity: checkTexts[id].severity }),
  }
}

export function findEngineProblems(cluster: EngineCluster): readonly EngineProblem[] {
  const { policies, exceptions } = cluster.state
  return [
    ...policies.flatMap(policy => [
      ...findStatusProblems(policy, cluster),
      ...findWebhookProblems(policy, cluster),
    ]),
    ...exceptions.flatMap(exception => findExceptionProblems(exception, cluster)),
  ]
}

const qualifiedName = ({ kind, ref }: EngineResource): string =>
  `${kind} ${[ref.namespace, ref.name].filter(Boolean).join('/')}`

/** False if a template may have constraints that could not be read. */
export function hasAllConstraints(
  { object }: EnginePolicy,
  { state, servedApis, isPartial }: EngineCluster,
): boolean {
  if (servedApis.failedGroups.has('constraints.gatekeeper.sh')) return false
  const kind = textAt(object, 'spec', 'crd', 'spec', 'names', 'kind')
  const isServed = servedApis.resources.some(
    item => item.group === 'constraints.gatekeeper.sh' && item.kind === kind,
  )
  return isServed ? !state.gaps.some(gap => gap.engine === 'gatekeeper' && gap.kind === kind) : !isPartial
}

function findStatusProblems(policy: EnginePolicy, cluster: EngineCluster): readonly EngineProblem[] {
  const problems = [policy, ...(policy.bindings ?? [])]
    .filter(({ readiness }) => readiness.state === 'notReady')
    .map(resource => {
      const { errors } = resource.readiness
      const id =
        resource === policy && policy.bindings !== null && errors.length > 0
          ? 'template-errors'
          : 'engine-policy-not-ready'
      const detail = `${policyEngines[policy.engine].name} reports that ${qualifiedName(resource)} is not ready`
      return createProblem(
        id,
        resource,
        errors.length === 0 ? `${detail}.` : `${detail}: ${errors.slice(0, 3).join('; ')}`,
      )
    })
  if (problems.length > 0 || policy.bindings?.length !== 0 || !hasAllConstraints(policy, cluster))
    return problems
  return [
    createProblem(
      'template-without-constraints',
      policy,
      `No constraint uses ${qualifiedName(policy)}, so it checks nothing.`,
    ),
  ]
}

/** Returns a problem if no working webhook sends requests to the check. Null if fine or unknown. */
export function findWebhookProblem(
  policy: EnginePolicy,
  check: EngineCheck,
  cluster: EngineCluster,
): EngineProblem | null {
  if (check.webhook === null || check.actions.every(action => action === 'Audit')) return null
  if (check.rule.language === 'cel' && cluster.hasGeneratedPolicy(policy)) return null
  const webhooks = cluster.findWebhooks(policy, check)
  if (webhooks === null) return null
  const resource = check.binding ?? policy
  const name =
    check.rule.name === '' ? qualifiedName(resource) : `rule ${check.rule.name} of ${qualifiedName(resource)}`
  const [first] = webhooks
  if (first === undefined) {
    const engineName = policyEngines[policy.engine].name
    return createProblem(
      'engine-policy-not-received',
      resource,
      `No ${engineName} webhook receives the requests that ${name} matches.`,
    )
  }
  const getIgnoredFailure = (entry: WebhookEntry): string | undefined =>
    entry.webhook.failurePolicy.value === 'Ignore' ? cluster.getWebhookFailure(entry) : undefined
  if (!check.actions.includes('Deny') || !webhooks.every(getIgnoredFailure)) return null
  const detail = `Webhook ${first.webhook.name} is down (${getIgnoredFailure(first)}) and has failurePolicy Ignore, so ${name} denies nothing.`
  return { ...createProblem('engine-fails-open', resource, detail), webhooks }
}

function findWebhookProblems(policy: EnginePolicy, cluster: EngineCluster): readonly EngineProblem[] {
  // Kyverno registers no webhook for a policy that is not ready.
  if (policy.readiness.state === 'notReady') return []
  return policy.checks.flatMap(check => findWebhookProblem(policy, check, cluster) ?? [])
}

function findExceptionProblems(
  exception: EngineException,
  { state, now, isPartial }: EngineCluster,
): readonly EngineProblem[] {
  const name = qualifiedName(exception)
  const { expiresAt, isEnabled, targets } = exception
  if (expiresAt !== null && expiresAt <= now)
    return [
      createProblem(
        'exception-expired',
        exception,
        `${name} expired at ${new Date(expiresAt).toISOString()}.`,
      ),
    ]
  if (isEnabled === false)
    return [
      createProblem(
        'exception-disabled',
        exception,
        `Kyverno ignores ${name}, because of its --enablePolicyException or --exceptionNamespace flag.`,
      ),
    ]
  const isUsed = state.policies.some(
    policy => policy.exceptions.includes(exception) && referencesRule(exception, policy),
  )
  if (isUsed || isPartial || state.gaps.some(({ engine }) => engine === 'kyverno')) return []
  const targetNames = targets.map(item =>
    item.rules.length === 0 ? item.name : `${item.name} (${item.rules.join(', ')})`,
  )
  return [
    createProblem(
      'exception-matches-nothing',
      exception,
      `${name} names no existing policy or rule: ${targetNames.join(', ') || 'none'}.`,
    ),
  ]
}

function referencesRule(exception: EngineException, policy: EnginePolicy): boolean {
  if (!policy.isDeprecated) return true // Only the deprecated Policy and ClusterPolicy have named rules.
  const names = policy.rules.flatMap(({ name, autogen }) =>
    autogen.length === 0
      ? [name]
      : [name, ...['autogen-', 'autogen-cronjob-'].map(prefix => `${prefix}${name}`.slice(0, 63))],
  )
  return findTargets(exception, policy).some(({ rules }) =>
    rules.some(pattern => names.some(item => matchesName(pattern, item))),
  )
}
