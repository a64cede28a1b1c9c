/** Finds the Service ports that a change closes to every client. Runs in the network worker. */
import { kindOf } from '#shared/kinds/index.ts'
import { isEqual, type KubeObject, listAt, numberAt } from '#shared/kube/index.ts'
import { type BlockingPolicy, findBlockingPolicy } from '#shared/network/blockingPolicy.ts'
import { type NetworkInput, NetworkModel } from '#shared/network/model.ts'
import { type NetworkRef, refId, refOf } from '#shared/network/refs.ts'
import { getTopOwner, toWorkloadInfo, type WorkloadInfo } from '#shared/network/workloads.ts'
import { type ObjectChange, Overlay } from '#shared/overlay/index.ts'
import { workloadKinds } from './workloadKinds.ts'

export interface IsolatedPort extends BlockingPolicy {
  readonly service: NetworkRef
  readonly port: number
}

function isWorkload(object: KubeObject): boolean {
  return workloadKinds.some(({ group, kind }) => kind === object.kind && group === kindOf(object).group)
}

/** Whether the change can alter the Pods or ports behind a Service. */
export function changesBackend({ before, after }: ObjectChange): boolean {
  const object = after ?? before
  return object !== null && (isWorkload(object) || (object.kind === 'Service' && object.apiVersion === 'v1'))
}

/** A new Service has no clients to cut off, so only existing ones count. */
export function findIsolatedPorts(
  input: NetworkInput,
  before: NetworkModel,
  changes: readonly ObjectChange[],
): readonly IsolatedPort[] {
  const after = new NetworkModel({
    objects: new Overlay(changes).getObjects(input.objects, 'after'),
    workloads: replaceWorkloads(input.workloads, changes),
  })
  const policyNamespaces = new Set(after.policies.map(({ ref }) => ref.namespace))
  const existing = new Map(before.services.map(service => [refId(refOf(service)), service]))
  return after.services.flatMap(service => {
    const ref = refOf(service)
    const previous = existing.get(refId(ref))
    if (previous === undefined || !(policyNamespaces.has('') || policyNamespaces.has(ref.namespace)))
      return []
    return listAt(service, 'spec', 'ports').flatMap(entry => {
      const port = numberAt(entry, 'port') ?? 0
      const blocker = findBlockingPolicy(after, service, port, [])
      return blocker === null || findBlockingPolicy(before, previous, port, []) !== null
        ? []
        : { ...blocker, service: ref, port }
    })
  })
}

/** The template of a changed workload takes the role of its Pods. */
function replaceWorkloads(
  workloads: readonly WorkloadInfo[],
  changes: readonly ObjectChange[],
): readonly WorkloadInfo[] {
  const toInfo = (object: KubeObject | null): readonly WorkloadInfo[] =>
    object && isWorkload(object) ? [toWorkloadInfo(object)] : []
  const changed = changes.filter(({ before, after }) => !isEqual(toInfo(before), toInfo(after)))
  const replacedIds = new Set(changed.flatMap(({ before }) => (before ? refId(refOf(before)) : [])))
  const byId = new Map(workloads.map(workload => [refId(workload.ref), workload]))
  return [
    ...workloads.filter(workload => !replacedIds.has(refId(getTopOwner(workload, byId)))),
    ...changed.flatMap(({ after }) => toInfo(after)),
  ]
}
