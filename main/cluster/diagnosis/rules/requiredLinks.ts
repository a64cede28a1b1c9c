import { eventKind, type GraphResource, isUnhealthy, type Link, podKind } from '#main/cluster/model/index.ts'
import { isIdleDaemonSet } from './daemonSetCauses.ts'
import { isBudgetWithoutLimit } from './silentBlockers.ts'
import { hasOptionalPods } from './unlinkedServices.ts'

export const extensionGroupPattern = /^(admissionregistration|apiextensions|apiregistration)\.k8s\.io$/

/** Whether the object is unhealthy, or has a reference that can break. */
export function mayHaveProblem(resource: GraphResource): boolean {
  return (
    resource.kind !== eventKind &&
    (showsFailure(resource) ||
      resource.churn !== null ||
      isScheduledCronJob(resource) ||
      hasOptionalPods(resource) ||
      isBudgetWithoutLimit(resource) ||
      isIdleDaemonSet(resource) ||
      getRequiredLinks(resource).length > 0)
  )
}

/** Whether the object is unhealthy, or is a Pod that may be between restarts. */
export function showsFailure(resource: GraphResource): boolean {
  return isUnhealthy(resource) || resource.containerFaults.length > 0
}

export function isScheduledCronJob({ kind, health, excerpt }: GraphResource): boolean {
  return kind.key === 'batch/CronJob' && health.state !== 'suspended' && excerpt !== null
}

/** Links whose target must exist. Webhook and APIService backends are left to the admission checks. */
export function getRequiredLinks(resource: GraphResource): readonly Link[] {
  return shouldCheckLinks(resource) && !extensionGroupPattern.test(resource.kind.group)
    ? resource.links.filter(link => !link.isOptional)
    : []
}

/** Whether a missing target is reported on this object. For replicas, it is reported on their workload. */
function shouldCheckLinks({ kind, owners, health }: GraphResource): boolean {
  if (health.state === 'suspended' || health.ready === '0/0') return false
  if (kind.kind === 'Job') return health.state === 'progressing' && owners.length === 0
  return (kind !== podKind && kind.kind !== 'ReplicaSet') || (owners.length === 0 && health.ready !== '')
}
