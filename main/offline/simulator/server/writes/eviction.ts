import { at, fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { formatTimestamp } from '../../lifecycle/deletion.ts'
import type { SnapshotStore } from '../../store/index.ts'
import { hasCondition, matchesSelector, toInteger, toText } from '../../tables/index.ts'
import { StatusError } from '../status.ts'

export const pdbResource = { group: 'policy', resource: 'poddisruptionbudgets' }

/**
 * Checks an eviction against PodDisruptionBudgets. Source:
 * kubernetes/pkg/registry/core/pod/storage/eviction.go.
 * @returns the PDB to decrement, or null if none applies
 * @throws StatusError 403, 429, 500
 */
export function checkEviction(store: SnapshotStore, pod: KubeObject): KubeObject | null {
  const phase = toText(at(pod, 'status', 'phase'))
  const canIgnorePdb =
    ['Succeeded', 'Failed', 'Pending'].includes(phase) || pod.metadata.deletionTimestamp !== undefined
  if (canIgnorePdb) return null
  const matchingPdbs = store
    .list(pdbResource, pod.metadata.namespace)
    .filter(({ spec }) => matchesSelector(at(spec, 'selector'), pod))
  const [pdb, secondPdb] = matchingPdbs
  if (pdb === undefined) return null
  if (secondPdb !== undefined)
    throw new StatusError(
      500,
      'InternalError',
      'Internal error occurred: This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
    )
  if (canEvictUnhealthyPod(pod, pdb)) return null
  assertDisruptionAllowed(pdb)
  return pdb
}

/** An unready Pod can be evicted if the policy is AlwaysAllow or enough other Pods are healthy. */
function canEvictUnhealthyPod(pod: KubeObject, pdb: KubeObject): boolean {
  if (hasCondition(pod, 'Ready')) return false
  if (at(pdb, 'spec', 'unhealthyPodEvictionPolicy') === 'AlwaysAllow') return true
  const desired = toInteger(at(pdb, 'status', 'desiredHealthy'))
  return desired > 0 && toInteger(at(pdb, 'status', 'currentHealthy')) >= desired
}

/** @throws StatusError 403 or 429 if the PDB allows no disruptions */
function assertDisruptionAllowed(pdb: KubeObject): void {
  const { name, generation = 0 } = pdb.metadata
  const status = fieldsOf(pdb.status)
  if (toInteger(status.observedGeneration) < generation)
    throw tooManyRequests(`The disruption budget ${name} is still being processed by the server.`, {
      retryAfterSeconds: 10,
    })
  const allowed = toInteger(status.disruptionsAllowed)
  if (allowed < 0)
    throw new StatusError(
      403,
      'Forbidden',
      `poddisruptionbudgets.policy "${name}" is forbidden: pdb disruptions allowed is negative`,
      { details: { name, group: 'policy', kind: 'poddisruptionbudgets' } },
    )
  if (allowed > 0) return
  const message = `The disruption budget ${name} needs ${toInteger(status.desiredHealthy)} healthy pods and has ${toInteger(status.currentHealthy)} currently`
  throw tooManyRequests(message, {})
}

function tooManyRequests(message: string, extraDetails: object): StatusError {
  const summary = "Cannot evict pod as it would violate the pod's disruption budget."
  const details = { ...extraDetails, causes: [{ reason: 'DisruptionBudget', message }] }
  return new StatusError(429, 'TooManyRequests', summary, { details })
}

/**
 * Decrements `disruptionsAllowed` and adds the Pod to `disruptedPods`.
 * @param now milliseconds since the epoch
 */
export function recordDisruption(pdb: KubeObject, podName: string, now: number): KubeObject {
  const status = fieldsOf(pdb.status)
  const disruptedPods = { ...fieldsOf(status.disruptedPods), [podName]: formatTimestamp(now) }
  const disruptionsAllowed = toInteger(status.disruptionsAllowed) - 1
  return { ...pdb, status: { ...status, disruptionsAllowed, disruptedPods } }
}
