/** Decides whether a problem has stopped something, or only threatens to. */

import { type GraphResource, isRoute } from '#main/cluster/model/index.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import type { Cause } from '#shared/kinds/index.ts'
import { idOfObject, type RuleContext } from './causes.ts'
import { workloadOf } from './podCauses.ts'
import type { Outage } from './rootCauses.ts'

export type Harm = NonNullable<ClusterProblem['harm']>

export const harmOrder: readonly Harm[] = ['blocked', 'down', 'atRisk']

/** These serve nothing themselves. If one of them stops a workload, that workload is in the same problem. */
const supportingKindPattern = /^(policy\/|autoscaling\/|\/PersistentVolume|\w+\.toolkit\.fluxcd\.io\/)/

/** The harm before any affected object is counted. The previous revision of a failed release may still run. */
export function harmOfOutage({ effect, failures }: Outage): Harm {
  if (effect === 'blocked') return 'blocked'
  return failures.some(item => item.effect === 'failing' && item.code !== 'releaseFailed') ? 'down' : 'atRisk'
}

export function carriesTraffic({ kind }: GraphResource): boolean {
  return kind.key === '/Service' || isRoute(kind)
}

/** Whether a delivery that has this cause cannot deploy. Argo CD's Degraded describes what it has deployed. */
export function isBlockedDelivery({ delivery, health, symptom }: GraphResource, cause: Cause): boolean {
  return (
    delivery !== undefined &&
    symptom === null &&
    cause.state === 'degraded' &&
    !/^(Degraded|Progressing)$/.test(health.reason)
  )
}

/** Whether an object that has this cause does not run, or gets no traffic. */
export function isDown(resource: GraphResource, cause: Cause, context: RuleContext): boolean {
  const { kind, health, symptom, pod } = resource
  if (symptom?.type === 'deleting' || supportingKindPattern.test(kind.key) || pod?.isReady) return false
  // A failed sync leaves the previous revision running.
  if (resource.delivery && health.reason !== 'Degraded') return false
  if (carriesTraffic(resource)) return true
  if (kind.key === '/Node') return health.reason.startsWith('NotReady')
  if (kind.key === 'batch/CronJob') return cause.state === 'degraded'
  if (resource.podLabels === null)
    return (
      health.state === 'degraded' &&
      (cause.code === 'missing' || idOfObject(cause.responsibleObject) === resource.id)
    )
  if (symptom === null && health.state === 'healthy') return false
  const workload = workloadOf(resource, context)
  return workload.pod !== null || workload.kind.group === 'batch' || !/^[1-9]/.test(workload.health.ready)
}
