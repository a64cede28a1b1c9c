/** Explains the status of an object that no other object accounts for. */

import { type GraphResource, isUnhealthy, nodeKind } from '#main/cluster/model/index.ts'
import { healthLabel } from '#shared/kinds/index.ts'
import { listAt, numberAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { createExplanation, type Explanation, explainMissing, minuteMs, type RuleContext } from './causes.ts'
import { describeArgoFailure } from './deliveryCauses.ts'
import { explainNode } from './nodeCauses.ts'

const stuckProgressMs = 15 * minuteMs

export function explainStatus(
  resource: GraphResource,
  children: readonly GraphResource[],
  context: RuleContext,
): Explanation | null {
  const { now } = context
  const { health, kind } = resource
  const { state, reason, message, since } = health
  const title =
    describeArgoFailure(resource) ??
    `${kind.kind} ${resource.name} is ${state === 'unknown' ? 'in an unknown state' : state}: ${reason || `${healthLabel(health)} ready`}`
  if (state === 'degraded') {
    if (kind === nodeKind) return explainNode(resource, context)
    // Ignore a workload that is still starting. A stuck Pod is reported separately.
    const isStarting = reason === '' && (children.some(isUnhealthy) || now - resource.created < minuteMs)
    return isStarting ? null : createExplanation('status', resource, { title, detail: message, since })
  }
  if (kind.key === '/Service') return explainPendingAddress(resource, context)
  // An empty status means that no controller has handled the object.
  const isPastStartup = resource.created === 0 || now - resource.created > minuteMs
  if (state === 'unknown' && since === undefined && isPastStartup)
    return createExplanation('status', resource, { title, detail: message, state })
  if (since === undefined || now - since < stuckProgressMs || kind.key === 'batch/Job') return null
  return createExplanation('status', resource, {
    title,
    detail: message,
    since,
    state: state === 'unknown' ? state : 'progressing',
  })
}

function explainPendingAddress(service: GraphResource, { model, now }: RuleContext): Explanation | null {
  const warning = model.findWarning(service, 'SyncLoadBalancerFailed', 'AllocationFailed')
  const isOverdue = service.created > 0 && now - service.created >= stuckProgressMs
  if (warning === null && (!isOverdue || listAt(service.networkSpec, 'externalIPs').length > 0)) return null
  return createExplanation('status', service, {
    title: `Service ${service.name} has no load balancer address`,
    detail: warning?.message ?? 'No load balancer controller has assigned an address.',
    since: warning?.firstSeen ?? service.created,
    state: warning === null ? 'progressing' : 'degraded',
  })
}

/** Some controllers accept a class name without an IngressClass. They then give the Ingress an address. */
export function explainIngressClass(route: GraphResource, { model, now }: RuleContext): Explanation | null {
  const link = route.links.find(({ kind }) => kind.kind === 'IngressClass')
  const isUnserved =
    route.excerpt !== null && listAt(route.excerpt, 'status', 'loadBalancer', 'ingress').length === 0
  if (link === undefined || !isUnserved || !model.isMissing(link)) return null
  const usesClasses = model.list(link.kind, '').resources.length > 0
  if (!usesClasses && now - route.created < stuckProgressMs) return null
  const { cause } = explainMissing(null, link)
  const detail = `No controller has given Ingress ${route.name} an address. ${cause.detail}`
  return { cause: { ...cause, detail }, isLikely: true }
}

/** A PodDisruptionBudget that would not be met even if all its Pods were ready. */
export function explainImpossibleBudget(resource: GraphResource): Explanation | null {
  const expected = numberAt(resource.excerpt, 'status', 'expectedPods') ?? 0
  const desired = numberAt(resource.excerpt, 'status', 'desiredHealthy') ?? 0
  if (expected === 0 || desired <= expected) return null
  return createExplanation('status', resource, {
    title: `PodDisruptionBudget ${resource.name} requires more Pods than exist`,
    detail: `minAvailable is ${desired}, but the selector matches ${pluralize(expected, 'Pod')}, so evictions are denied.`,
    since: resource.health.since,
  })
}
