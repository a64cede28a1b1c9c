/** Explains PVCs that cannot be bound, or that Pods on several nodes need. */

import {
  byId,
  type ClusterModel,
  type GraphResource,
  internKind,
  linkByName,
  nodeKind,
  nodeNameOf,
  podKind,
  pvcKind,
  type Symptom,
} from '#main/cluster/model/index.ts'
import { kinds, podSpecOf } from '#shared/kinds/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import {
  listBindingMismatches,
  matchesNodeAffinity,
  matchesNodeSelector,
  toleratesNode,
} from '#shared/scheduling/index.ts'
import {
  combine,
  createExplanation,
  type Explanation,
  explainMissing,
  minuteMs,
  type RuleContext,
} from './causes.ts'

const volumeKind = internKind(kinds.volume)
const maxComparedVolumes = 3

export function explainUnboundPvc(pvc: GraphResource, { model, now }: RuleContext): Explanation | null {
  const link = pvc.links.find(({ relation }) => relation === 'uses class')
  // Static volumes can share a class name that has no StorageClass.
  const isClassMissing = link !== undefined && model.isMissing(link)
  if (isClassMissing && !model.list(volumeKind, '').resources.some(item => isStaticVolumeOf(item, link.name)))
    return explainMissing(pvc, link, pvc.created)
  const warning = isClassMissing ? null : model.findWarning(pvc, 'ProvisioningFailed')
  if (warning !== null) return explainBinding(pvc, model, warning.message)
  const storageClass = link && model.find(link).resources[0]
  const bindsImmediately =
    link === undefined ||
    isClassMissing ||
    (storageClass !== undefined &&
      textAt(storageClass.object, 'volumeBindingMode') !== 'WaitForFirstConsumer')
  return bindsImmediately && now - pvc.created >= minuteMs ? explainBinding(pvc, model, '') : null
}

function isStaticVolumeOf({ excerpt, name }: GraphResource, className: string): boolean {
  // Provisioners name a volume after the UID of its claim.
  return textAt(excerpt, 'spec', 'storageClassName') === className && !name.startsWith('pvc-')
}

function explainBinding(pvc: GraphResource, model: ClusterModel, message: string): Explanation {
  const link = pvc.links.find(({ relation }) => relation === 'uses class')
  const provisioner = textAt(link && model.find(link).resources[0]?.object, 'provisioner')
  const isDynamic =
    !['', 'kubernetes.io/no-provisioner'].includes(provisioner) && !at(pvc.excerpt, 'spec', 'volumeName')
  const detail = isDynamic
    ? message || `Provisioner ${provisioner} has not created a volume for the claim.`
    : [...compareWithVolumes(pvc, model), message].join('\n').trim() ||
      'No PersistentVolume matches the claim, and none has been provisioned.'
  return createExplanation('volume', pvc, {
    title: `PVC ${pvc.name} is not bound`,
    detail,
    since: pvc.created,
  })
}

/** Describes the volumes that come closest to the claim, unclaimed ones first. */
function compareWithVolumes({ excerpt: claim }: GraphResource, model: ClusterModel): readonly string[] {
  const { resources, availability } = model.list(volumeKind, '')
  if (claim === null || availability !== 'known') return []
  const volumeName = textAt(claim, 'spec', 'volumeName')
  const className = textAt(claim, 'spec', 'storageClassName')
  const volumes = resources.filter(({ name }) => volumeName === '' || name === volumeName).sort(byId)
  if (volumeName !== '' && volumes.length === 0) return [`PersistentVolume ${volumeName} does not exist.`]
  const results = volumes
    .flatMap(({ excerpt }) => excerpt ?? [])
    .map(volume => ({
      reasons: listBindingMismatches(claim, className, volume),
      isBound: textAt(volume, 'status', 'phase') === 'Bound',
    }))
    .filter(({ reasons, isBound }) => !isBound || reasons.length === 1 || volumeName !== '')
    .sort((a, b) => a.reasons.length - b.reasons.length || Number(a.isBound) - Number(b.isBound))
  if (results[0]?.reasons.length === 0)
    return ['A PersistentVolume matches the claim, but has not been bound.']
  return results.slice(0, maxComparedVolumes).map(({ reasons }) => reasons.join(' '))
}

/** The causes of the PVCs that keep a Pod from being scheduled. */
export function explainPodClaims(
  pod: GraphResource,
  { message, since }: Symptom,
  { model, explain }: RuleContext,
): Explanation | null {
  const links = pod.links.filter(({ kind }) => kind === pvcKind)
  return combine(
    links.map(link => {
      if (model.isMissing(link)) return explainMissing(pod, link, since)
      const [pvc] = model.find(link).resources
      if (pvc === undefined || pvc.health.state === 'healthy') return null
      const isAwaited = /unbound immediate|persistent volumes to bind/.test(message)
      return explain(pvc) ?? (isAwaited ? explainBinding(pvc, model, message) : null)
    }),
  )
}

function listClaims({ links }: GraphResource, model: ClusterModel): readonly GraphResource[] {
  return links.filter(({ kind }) => kind === pvcKind).flatMap(link => model.find(link).resources)
}

/** Source of the message: kubernetes, pkg/controller/volume/attachdetach/reconciler. */
export function explainMultiAttach(pod: GraphResource, model: ClusterModel): Explanation | null {
  const message = model.findWarning(pod, 'FailedAttachVolume')?.message ?? ''
  const volumeName = /Multi-Attach error for volume "([^"]+)"/.exec(message)?.[1]
  const pvc =
    volumeName &&
    listClaims(pod, model).find(({ excerpt }) => at(excerpt, 'spec', 'volumeName') === volumeName)
  if (!pvc) return null
  return createExplanation('volume', pvc, {
    title: `PVC ${pvc.name} cannot be attached to a second node`,
    detail: `${describeRolloutDeadlock(pod, pvc, model) || 'The volume is ReadWriteOnce, and is attached to another node.'}\n${message}`,
    since: pod.symptom?.since,
  })
}

function describeRolloutDeadlock(pod: GraphResource, pvc: GraphResource, model: ClusterModel): string {
  const { graph } = model
  const revision = graph.ownerOf(pod)
  const deployment = revision && graph.ownerOf(revision)
  // Several replicas would conflict with any strategy.
  if (deployment?.kind.key !== 'apps/Deployment' || !deployment.health.ready.endsWith('/1')) return ''
  const hasOldPod = model.findReferrers(pvc, podKind).resources.some(other => {
    const owner = graph.ownerOf(other)
    return (
      other.symptom === null &&
      !other.isFinished &&
      owner &&
      owner !== revision &&
      graph.ownerOf(owner) === deployment
    )
  })
  return hasOldPod
    ? `The rolling update of Deployment ${deployment.name} keeps the old Pod until the new Pod is ready, but the old Pod has the ReadWriteOnce volume. Set strategy.type to Recreate.`
    : ''
}

/** The API server does not say which immutable field of a StatefulSet an operator tried to change. */
export function describeClaimTemplateChange(
  owner: GraphResource,
  message: string,
  model: ClusterModel,
): string {
  const name = /"([a-z\d.-]+)" is invalid: spec: Forbidden: updates to statefulset spec/.exec(message)?.[1]
  if (name === undefined) return ''
  const listSizes = (value: unknown): readonly string[] =>
    JSON.stringify(value ?? null).match(/(?<="(?:storage|storageSize|size)":")\d+[MGT]i?(?=")/g) ?? []
  const statefulSet = model.readObject(
    linkByName(model, { group: 'apps', kind: 'StatefulSet' }, owner.namespace, name),
  )
  const current = listSizes(at(statefulSet, 'spec', 'volumeClaimTemplates'))
  const desired = listSizes(model.readObject(owner)?.spec)
  // With several sizes, it is unknown which one belongs to this StatefulSet.
  return current.length === 1 && desired.length === 1 && current[0] !== desired[0]
    ? `${owner.kind.kind} ${owner.name} specifies ${desired[0]}, but StatefulSet ${name} has ${current[0]} in volumeClaimTemplates, which is immutable.`
    : ''
}

export function hasReplicasWithClaim({ kind, health, links }: GraphResource): boolean {
  return (
    /^apps\/(Deployment|StatefulSet)$/.test(kind.key) &&
    Number.parseInt(health.ready, 10) > 1 &&
    links.some(link => link.kind === pvcKind)
  )
}

/** Finds replicas that work only because they happen to be on one node. */
export function explainSharedClaim(workload: GraphResource, model: ClusterModel): Explanation | null {
  for (const pvc of listClaims(workload, model)) {
    const volumeName = textAt(pvc.excerpt, 'spec', 'volumeName')
    if (volumeName === '' || listAt(pvc.excerpt, 'spec', 'accessModes').join() !== 'ReadWriteOnce') continue
    const pods = model.findReferrers(pvc, podKind).resources.filter(({ pod }) => pod?.isReady)
    if (pods.length < 2 || new Set(pods.map(nodeNameOf)).size > 1) continue
    const volume = model.find(linkByName(model, volumeKind, '', volumeName)).resources[0]?.excerpt
    const object = at(volume, 'spec', 'csi') ? model.readObject(workload) : undefined
    const pod = object && { spec: podSpecOf(object) }
    if (pod === undefined || at(pod.spec, 'nodeName') || at(pod.spec, 'affinity', 'podAffinity')) continue
    const nodes = model
      .list(nodeKind, '')
      .resources.flatMap(({ excerpt }) => excerpt ?? [])
      .filter(node => matchesNodeAffinity(pod, node) && toleratesNode(pod, node))
      .filter(node => matchesNodeSelector(at(volume, 'spec', 'nodeAffinity', 'required'), node))
    if (nodes.length > 1)
      return createExplanation('volume', pvc, {
        title: `Replicas of ${workload.kind.kind} ${workload.name} share the ReadWriteOnce PVC ${pvc.name}`,
        detail: 'A replica that is scheduled to another node probably cannot attach the volume.',
        state: 'progressing',
      })
  }
  return null
}
