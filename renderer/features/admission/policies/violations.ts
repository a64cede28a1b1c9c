import { exactOrWildcard, mayMatchResource, type Rule } from '#shared/admission/model/rules.ts'
import type { AuditView, ViolationCount, ViolationSummary } from '#shared/ipc/index.ts'
import type { CatalogPolicy } from '#shared/policy/catalog/types.ts'

/** The violation counts from the audit, PolicyReports and Gatekeeper constraints. */
export interface PolicyResults {
  readonly summary: ViolationSummary | null
  /** The audit that `summary` includes. Null unless it has finished. */
  readonly audit: AuditView | null
  /** The IDs of the policies that have not changed since that audit started. */
  readonly auditedIds: ReadonlySet<string>
  /** True while an audit runs or is about to start. */
  readonly isAuditing: boolean
  /** True for a snapshot that may lack objects. */
  readonly isSnapshot: boolean
}

const effectLabels = {
  denied: 'blocked',
  warned: 'warned',
  audited: 'audited',
  reported: 'reported',
} as const

type ViolationEffect = keyof typeof effectLabels

export interface Violations {
  readonly byEffect: Readonly<Record<ViolationEffect, number>>
  readonly count: number
  /** Some objects were not checked, so `count` is a minimum. */
  readonly isPartial: boolean
  /** False if the counts come only from reports and constraint status. */
  readonly isAudited: boolean
  /** False if the audit found nothing to check. */
  readonly hasObjects: boolean
}

/** The binding and the object's namespace of an audit result, where they are known. */
export interface ResultScope {
  readonly binding?: string | undefined
  readonly objectNamespace?: string | undefined
}

export function hasValidatingAction({ bindings }: CatalogPolicy): boolean {
  return bindings.some(({ actions }) => actions.some(action => ['Deny', 'Warn', 'Audit'].includes(action)))
}

export function canAudit(policy: CatalogPolicy): boolean {
  return (
    policy.supportedTools.includes('audit') &&
    hasValidatingAction(policy) &&
    policy.resourceRules.some(isAuditable)
  )
}

/** An audit replays stored objects, so it cannot check deletions, subresources, Events or Leases. */
export function isAuditable({ operations, resources }: Rule): boolean {
  return (
    operations.some(operation => ['*', 'CREATE', 'UPDATE'].includes(operation)) &&
    resources.some(resource => /^(?!events$|leases$)[^/]+(\/\*)?$/.test(resource))
  )
}

/**
 * Null if the policy was not audited and no violations are reported.
 * @param select narrows the counts, for example to one binding
 */
export function getPolicyViolations(
  policy: CatalogPolicy,
  { summary, audit, auditedIds, isSnapshot }: PolicyResults,
  select: (scope: ResultScope) => boolean = () => true,
): Violations | null {
  if (summary === null) return null
  const counts = summary.counts.filter(
    count =>
      count.kind === policy.kind &&
      // Pod Security has no level for an object whose namespace is unreadable.
      (count.policy === policy.name || count.policy === '') &&
      ['', policy.ref?.namespace].includes(count.namespace) &&
      select(count),
  )
  const sum = (getValue: (count: ViolationCount) => number | undefined): number =>
    counts.reduce((total, count) => total + (getValue(count) ?? 0), 0)
  if (audit === null || !auditedIds.has(policy.id) || !canAudit(policy)) {
    const reported = sum(count => count.reported)
    if (reported === 0) return null
    const isPartial = summary.isLoading || summary.gaps.length > 0 || counts.some(count => count.isCapped)
    return {
      byEffect: { denied: 0, warned: 0, audited: 0, reported },
      count: reported,
      isAudited: false,
      hasObjects: true,
      isPartial,
    }
  }
  const sumEffect = (effect: ViolationEffect): number => sum(count => count.byEffect[effect])
  const [denied, warned, audited] = [sumEffect('denied'), sumEffect('warned'), sumEffect('audited')]
  const count = sum(item => item.count)
  return {
    byEffect: { denied, warned, audited, reported: count - denied - warned - audited },
    count,
    isAudited: true,
    hasObjects: count > 0 || hasCheckedObjects(policy, audit, select),
    isPartial:
      isSnapshot ||
      hasGaps(policy, audit) ||
      describeBlindSpot(policy) !== null ||
      counts.some(item => item.isPartial),
  }
}

function hasCheckedObjects(
  { kind, name, aliases }: CatalogPolicy,
  { checked = [] }: AuditView,
  select: (scope: ResultScope) => boolean,
): boolean {
  // The audit evaluates a generated policy in place of its source.
  const own = checked.filter(scope =>
    scope.kind === kind ? scope.policy === name : aliases?.includes(`validating/${scope.policy}`),
  )
  return own.some(({ binding, namespaces }) =>
    namespaces.some(objectNamespace => select({ binding, objectNamespace })),
  )
}

/** Why even a complete audit cannot prove that nothing violates the policy. Null if it can. */
export function describeBlindSpot({
  rules,
  resourceRules,
  bindings,
  webhooks,
}: CatalogPolicy): string | null {
  const readsUser = rules.some(({ code }) => /\buserInfo\b|\bauthorizer\b/.test(code?.text ?? ''))
  if (readsUser || bindings.some(({ selectsUsers }) => selectsUsers))
    return 'The result depends on who makes the request, and the audit assumes an administrator.'
  const matchesCreate = ({ operations }: Rule): boolean => exactOrWildcard(operations, 'CREATE')
  const matchesBoth = resourceRules.some(
    rule => matchesCreate(rule) && exactOrWildcard(rule.operations, 'UPDATE'),
  )
  const readsOperation = rules.some(
    ({ code }) => code?.language === 'cel' && /\boldObject\b|['"](CREATE|UPDATE)['"]/.test(code.text),
  )
  // Many templates of Gatekeeper's library read the operation only to exempt updates.
  if (matchesBoth && readsOperation && !bindings.some(({ caption }) => caption === 'Constraint'))
    return 'The audit checks only CREATE requests for this policy, and its expressions treat updates differently.'
  const skipsUpdates = resourceRules.some(rule => !matchesCreate(rule) && rule.operations.includes('UPDATE'))
  const hasOtherBinding = bindings.some(binding => !binding.resourceRules.every(matchesCreate))
  return webhooks === undefined && resourceRules.some(matchesCreate) && (skipsUpdates || hasOtherBinding)
    ? 'The audit checks only CREATE requests for this policy, and some of its rules match only other operations.'
    : null
}

function hasGaps({ webhooks, resourceRules }: CatalogPolicy, audit: AuditView): boolean {
  const { totals, gaps } = webhooks === undefined ? audit : (audit.engines ?? audit)
  const lacksSecrets = audit.skipsSecrets === true && mayMatchResource(resourceRules, 'secrets', '')
  return lacksSecrets || audit.gaps.length + gaps.length + totals.omitted > 0
}

/** For example `14 blocked · 3 warned`. */
export function formatViolations({ byEffect, count, isPartial, hasObjects }: Violations): string {
  if (count === 0 && isPartial) return 'Unknown'
  if (count === 0) return hasObjects ? 'None' : 'Nothing to audit'
  return (Object.keys(effectLabels) as ViolationEffect[])
    .filter(effect => byEffect[effect] > 0)
    .map(
      effect => `${byEffect[effect].toLocaleString('en-US')}${isPartial ? '+' : ''} ${effectLabels[effect]}`,
    )
    .join(' · ')
}

/** The text for a policy without results. */
export function formatMissingResults(policy: CatalogPolicy, { isAuditing }: PolicyResults): string {
  return isAuditing && canAudit(policy) ? 'Auditing…' : 'Not audited'
}
