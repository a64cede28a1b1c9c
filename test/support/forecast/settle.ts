/** Waits until the controllers have nothing more to do in a copy. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { at, numberAt } from '#shared/kube/index.ts'
import { rejectionOf } from '../platform/api.ts'
import { scaleTargetOf } from './probes.ts'
import { listObjects, mergePatch, type Tenant } from './tenant.ts'

export class UnsettledError extends Error {}

/** The first round may be nearly over, so this is at least two whole rounds. */
const quietRounds = 3
const maxRounds = 120
const pollMs = 50

function fingerprint(tenant: Tenant): string {
  const objects = listObjects(
    tenant,
    'Pod',
    'Deployment',
    'StatefulSet',
    'DaemonSet',
    'EndpointSlice',
    'PodDisruptionBudget',
    'ResourceQuota',
  )
  // Messages contain generated Pod names and the state of other copies' nodes.
  return JSON.stringify(
    objects.map(item => [item.metadata.uid, item.status, item.endpoints]),
    (key, value) => (key === 'message' || key.endsWith('Time') ? undefined : value),
  )
}

/** The HPA controller enforces its bounds only every 15 seconds. */
function isScalingDue(tenant: Tenant): boolean {
  return listObjects(tenant, 'HorizontalPodAutoscaler').some(hpa => {
    const replicas = numberAt(tenant.cache.get(scaleTargetOf(hpa)), 'spec', 'replicas')
    return (
      replicas &&
      (replicas < Number(at(hpa, 'spec', 'minReplicas')) || replicas > Number(at(hpa, 'spec', 'maxReplicas')))
    )
  })
}

/** Returns when nothing has changed for several canary rounds, or as soon as `isDone` is true. */
export async function settle(tenant: Tenant, isDone = (): boolean => false): Promise<void> {
  let unchangedRounds = 0
  for (let round = 0; unchangedRounds < quietRounds; round++) {
    if (round === maxRounds) throw new UnsettledError(`${tenant.id} still changes after ${maxRounds} rounds.`)
    const before = fingerprint(tenant)
    const finished = tenant.canary.finishRound().then(() => true)
    while (!(await Promise.race([finished, sleep(pollMs, false)]))) if (isDone()) return
    unchangedRounds = before === fingerprint(tenant) && !isScalingDue(tenant) ? unchangedRounds + 1 : 0
    if (unchangedRounds === 1) await skipBackoff(tenant)
  }
}

/** An update makes a controller retry at once, so that a failure that has passed does not look permanent. */
async function skipBackoff(tenant: Tenant): Promise<void> {
  const waiting = listObjects(tenant, 'ReplicaSet', 'StatefulSet', 'DaemonSet').filter(
    ({ spec, status }) =>
      at(spec, 'replicas') !== at(status, 'replicas') ||
      at(status, 'desiredNumberScheduled') !== at(status, 'currentNumberScheduled'),
  )
  const patch = { metadata: { annotations: { 'example.com/retry': randomUUID() } } }
  await Promise.all(waiting.map(item => rejectionOf(mergePatch(tenant.api, item, patch))))
}
