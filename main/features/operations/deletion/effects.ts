import { describeLoadGaps, podKind, readModel } from '#main/cluster/model/index.ts'
import { evaluateEviction } from '#shared/apiserver/eviction/pdb.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import { at, listAt, pluralOf, type ResourceInfo, textAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { findConsumerPods, findConsumers, pullsImages } from '../consumers.ts'
import { loadPdbs } from '../drain/loadPdbs.ts'
import { getDeletableKinds, type ListResult, listByGroupKind, listKind } from '../listing.ts'
import { consequenceIfAny, createConsequence, warningIf } from '../requests.ts'
import { kindKey, type OperationContext, type Target } from '../targets.ts'

export interface Effects {
  readonly consequences: readonly Consequence[]
  /** The objects in a deleted Namespace or of a deleted CRD. Their finalizers block the deletion. */
  readonly contents: readonly Target[]
}

type EffectFn = (
  ctx: OperationContext,
  targets: readonly Target[],
) => Promise<Effects | readonly Consequence[]>

/** Returns the side effects of a deletion, other than garbage collection of dependents. */
export async function getDeletionEffects(
  ctx: OperationContext,
  targets: readonly Target[],
): Promise<Effects> {
  const effects = (await effectsByKind[kindKey(ctx.info)]?.(ctx, targets)) ?? []
  return 'consequences' in effects ? effects : { consequences: effects, contents: [] }
}

/** Kinds whose deletion also removes other objects or data. */
const highImpactKinds: ReadonlySet<string> = new Set([
  '/Namespace',
  '/Node',
  '/PersistentVolume',
  '/PersistentVolumeClaim',
  'apiextensions.k8s.io/CustomResourceDefinition',
  'apiregistration.k8s.io/APIService',
])

export function isHighImpactKind({ kind, ref }: Pick<Target, 'kind' | 'ref'>): boolean {
  return highImpactKinds.has(`${ref.resource.group}/${kind}`)
}

/** Returns the side effects of deleting high-impact dependents, such as the loss of a PVC's data. */
export async function getDependentEffects(
  ctx: OperationContext,
  dependents: readonly Target[],
): Promise<readonly Consequence[]> {
  const byKind = [...Map.groupBy(dependents.filter(isHighImpactKind), ({ kind }) => kind)]
  const consequences = await mapConcurrent(byKind, 1, async ([kind, targets]) => {
    const info = targets[0] && ctx.api.find(targets[0].ref.resource)
    if (!info) return []
    // Fetch the full objects, because the dependent scan reads only metadata.
    const [namespace = '', ...others] = new Set(targets.map(({ ref }) => ref.namespace))
    const { items } = await listKind(ctx, info, others.length === 0 ? { namespace } : {})
    const uids = new Set(targets.map(({ object }) => object.metadata.uid))
    const fullObjects = items.filter(({ object }) => uids.has(object.metadata.uid))
    return [
      ...(await getDeletionEffects({ ...ctx, info }, fullObjects)).consequences,
      ...consequenceIfAny(
        fullObjects.length < targets.length ? targets : [],
        'danger',
        'Could not read these objects, so the effect of deleting them is unknown.',
      ),
    ].map(item => ({ ...item, text: `Dependent ${kind}: ${item.text}` }))
  })
  return consequences.flat()
}

/** Warns if a list failed, so that the failure is not mistaken for an empty result. */
function warnIfUnreadable(
  { listError: error }: Pick<ListResult, 'listError'>,
  text: string,
): readonly Consequence[] {
  return error ? [createConsequence('danger', `${text} Could not list the affected objects: ${error}`)] : []
}

function staticEffect(severity: Consequence['severity'], text: string): EffectFn {
  return async (_ctx, targets) => consequenceIfAny(targets, severity, text)
}

/** Limits how many objects of each kind are checked for finalizers. All objects are still counted. */
const maxObjectsPerKind = 500
const maxNamespaces = 20

/** Counts the objects in each namespace by kind. */
const namespaceEffects: EffectFn = async (ctx, targets) => {
  const resources = getDeletableKinds(ctx).filter(({ namespaced }) => namespaced)
  const results = await mapConcurrent(targets.slice(0, maxNamespaces), 1, async ({ ref: { name } }) => {
    const listings = await mapConcurrent(resources, 6, async info => ({
      info,
      ...(await listKind(ctx, info, {
        namespace: name,
        metadataOnly: true,
        limit: maxObjectsPerKind,
        handlesError: true,
      })),
    }))
    return {
      consequences: [describeContents(name, listings), ...(await getNamespacePvcEffects(ctx, name))],
      contents: listings.flatMap(({ items }) => items),
    }
  })
  const uncounted = consequenceIfAny(
    targets.slice(maxNamespaces),
    'danger',
    'All objects in these namespaces will also be deleted. Gatehouse did not count these objects.',
  )
  return {
    consequences: [...results.flatMap(({ consequences }) => consequences), ...uncounted],
    contents: results.flatMap(({ contents }) => contents),
  }
}

function describeContents(
  namespace: string,
  listings: readonly (ListResult & { readonly info: ResourceInfo })[],
): Consequence {
  const nonEmpty = listings.filter(({ total }) => total > 0).sort((a, b) => b.total - a.total)
  const unlisted = listings.filter(({ listError }) => listError !== null).map(({ info }) => info.resource)
  const summary = nonEmpty.map(({ info, total }) => pluralize(total, info.kind, pluralOf(info))).join(', ')
  const text =
    summary === '' && unlisted.length === 0
      ? `Namespace ${namespace} is empty.`
      : `All objects in namespace ${namespace} will be deleted${summary && `: ${summary}`}.`
  const caveat =
    unlisted.length === 0
      ? ''
      : ` These resources could not be listed but will also be deleted: ${unlisted.join(', ')}.`
  const objects = nonEmpty.flatMap(({ items }) => items)
  const total = nonEmpty.reduce((sum, item) => sum + item.total, 0)
  return createConsequence(summary === '' && caveat === '' ? 'info' : 'danger', text + caveat, objects, total)
}

async function getNamespacePvcEffects(
  ctx: OperationContext,
  namespace: string,
): Promise<readonly Consequence[]> {
  const pvcs = await listByGroupKind(
    ctx,
    { group: '', kind: 'PersistentVolumeClaim' },
    { namespace, handlesError: true },
  )
  return [
    ...(await describeDataLoss(ctx, pvcs.items)),
    ...warnIfUnreadable(pvcs, "Data in the namespace's PVCs may be lost."),
  ]
}

/** Data loss depends on the reclaim policy of each PVC's volume. */
async function describeDataLoss(
  ctx: OperationContext,
  pvcs: readonly Target[],
): Promise<readonly Consequence[]> {
  const info = ctx.api.findKind('', 'PersistentVolume')
  const bound = pvcs.filter(({ object }) => textAt(object, 'spec', 'volumeName') !== '')
  if (info === null || bound.length === 0) return []
  const { items, listError } = await listKind(ctx, info, { handlesError: true })
  const policyOf = ({ object }: Target): string => {
    const name = textAt(object, 'spec', 'volumeName')
    const volume = items.find(({ ref }) => ref.name === name)
    return textAt(volume?.object, 'spec', 'persistentVolumeReclaimPolicy')
  }
  const atRisk = bound.filter(pvc => policyOf(pvc) === 'Delete')
  const retained = bound.filter(pvc => policyOf(pvc) === 'Retain')
  const unknownCount = bound.length - atRisk.length - retained.length
  return [
    ...consequenceIfAny(
      atRisk,
      'danger',
      `The data in ${pluralize(atRisk.length, 'PVC')} will be lost because the reclaim policy is Delete.`,
    ),
    ...consequenceIfAny(
      retained,
      'info',
      `The data in ${pluralize(retained.length, 'PVC')} is kept because the reclaim policy is Retain. New PVCs do not bind to retained volumes automatically.`,
    ),
    ...warningIf(
      unknownCount > 0,
      `The reclaim policy for ${pluralize(unknownCount, 'PVC')} is unknown, so data may be lost.${listError === null ? '' : ` ${listError}`}`,
    ),
  ]
}

const volumeEffects: EffectFn = async (_ctx, targets) => {
  const bound = targets.filter(({ object }) => textAt(object, 'status', 'phase') === 'Bound')
  const toMessage = (volume: Target): string =>
    `PersistentVolume ${volume.ref.name} will stay Terminating until PVC ${textAt(volume.object, 'spec', 'claimRef', 'namespace')}/${textAt(volume.object, 'spec', 'claimRef', 'name')} is deleted. Its reclaim policy is ${textAt(volume.object, 'spec', 'persistentVolumeReclaimPolicy')}.`
  const atRisk = targets.filter(
    ({ object }) => textAt(object, 'spec', 'persistentVolumeReclaimPolicy') === 'Delete',
  )
  return [
    ...consequenceIfAny(
      atRisk,
      'danger',
      "The volume's data may be lost because the reclaim policy is Delete.",
    ),
    ...bound.slice(0, 20).map(volume => createConsequence('warning', toMessage(volume), [volume])),
  ]
}

const nodeEffects: EffectFn = async (ctx, targets) => {
  const { value: pods, status } = await readModel(ctx, model => findConsumers(model, targets, podKind))
  const [listError = null] = describeLoadGaps(status)
  return [
    createConsequence(
      'warning',
      'Only the Node object is deleted. The machine keeps running, and its kubelet may register it again.',
      targets,
    ),
    ...warnIfUnreadable({ listError }, 'Pods on the node will be deleted, ignoring PodDisruptionBudgets.'),
    ...consequenceIfAny(
      pods,
      'danger',
      `${pluralize(pods.length, 'Pod')} on the node will be deleted, ignoring PodDisruptionBudgets. Drain the node first.`,
    ),
  ]
}

const serviceEffects: EffectFn = async (_ctx, targets) => {
  const loadBalancers = targets.filter(({ object }) => textAt(object, 'spec', 'type') === 'LoadBalancer')
  const withClusterIp = targets.filter(
    ({ object }) => !['', 'None'].includes(textAt(object, 'spec', 'clusterIP')),
  )
  return [
    ...consequenceIfAny(
      withClusterIp,
      'warning',
      'The cluster IP will be released. A new Service with the same name gets a different IP.',
    ),
    ...consequenceIfAny(
      loadBalancers,
      'danger',
      'The load balancer and its external address will be released.',
    ),
  ]
}

const serviceAccountEffects: EffectFn = async (ctx, targets) => {
  const consumers = await findConsumerPods(ctx, targets)
  const text = `The ServiceAccount tokens of ${pluralize(consumers.length, 'Pod')} will become invalid.`
  return consequenceIfAny(consumers, 'danger', text)
}

const statefulSetEffects: EffectFn = async (_ctx, targets) => {
  const policyOf = ({ object }: Target): string =>
    textAt(object, 'spec', 'persistentVolumeClaimRetentionPolicy', 'whenDeleted') || 'Retain'
  const withPvcs = targets.filter(({ object }) => listAt(object, 'spec', 'volumeClaimTemplates').length > 0)
  const atRisk = withPvcs.filter(target => policyOf(target) === 'Delete')
  const retained = withPvcs.filter(target => policyOf(target) !== 'Delete')
  return [
    ...consequenceIfAny(
      atRisk,
      'danger',
      "The StatefulSet's PVCs will also be deleted because of its PVC retention policy.",
    ),
    ...consequenceIfAny(retained, 'info', "The StatefulSet's PVCs and their data are kept."),
  ]
}

const crdEffects: EffectFn = async (ctx, targets) => {
  const results = await mapConcurrent(targets, 4, async target => {
    const kind = textAt(target.object, 'spec', 'names', 'kind')
    const groupKind = { group: textAt(target.object, 'spec', 'group'), kind }
    if (ctx.api.findKind(groupKind.group, kind) === null)
      return { target, kind, items: [], total: 0, listError: 'the CRD has no served version.' }
    const list = await listByGroupKind(ctx, groupKind, {
      metadataOnly: true,
      limit: maxObjectsPerKind,
      handlesError: true,
    })
    return { target, kind, ...list }
  })
  const consequences = results.map(({ target, kind, items, total, listError }) => {
    if (listError !== null) {
      const text = `All ${kind} objects will be deleted. Could not count them: ${listError}`
      return createConsequence('danger', text, [target])
    }
    if (total === 0) return createConsequence('info', `No ${kind} objects exist.`, [target])
    const caveat = total > items.length ? ` Dependents were checked for only the first ${items.length}.` : ''
    const text = `${pluralize(total, kind, pluralOf({ kind }))} will be deleted across all namespaces.${caveat}`
    return createConsequence('danger', text, items, total)
  })
  return { consequences, contents: results.flatMap(({ items }) => items) }
}

/** Unlike eviction, deletion ignores PodDisruptionBudgets. */
const podEffects: EffectFn = async (ctx, targets) => {
  const pdbs = await loadPdbs(ctx, targets)
  const blocked = targets.filter(target => evaluateEviction(target, pdbs).type !== 'allowed')
  const text = `Deletion bypasses the PodDisruptionBudget that protects ${pluralize(blocked.length, 'Pod')}. To respect the PodDisruptionBudget, use Evict instead.`
  return consequenceIfAny(blocked, 'warning', text)
}

/** The forecast does not predict image pulls. */
const secretEffects: EffectFn = async (ctx, targets) => {
  const pullers = (await findConsumerPods(ctx, targets)).filter(pullsImages)
  const pullText = `This Secret is an image pull Secret of ${pluralize(pullers.length, 'Pod')}. After the deletion, pulls of their private images may fail.`
  return consequenceIfAny(pullers, 'warning', pullText)
}

const apiServiceEffects: EffectFn = async ({ api }, targets) => {
  const { resources } = api.discovery.get()
  return targets.map(target => {
    const group = textAt(target.object, 'spec', 'group')
    const version = textAt(target.object, 'spec', 'version')
    const kinds = resources
      .filter(info => info.group === group && info.version === version)
      .map(({ kind }) => kind)
    const isLocal = at(target.object, 'spec', 'service') == null
    const text = isLocal
      ? `The API server serves ${group || 'core'}/${version} itself and will recreate this APIService.`
      : `${group}/${version} will no longer be served (${kinds.join(', ') || 'no kinds'}), and clients that use it will fail. The extension API server keeps its data. If this API is unavailable, deleting the APIService unblocks namespaces stuck in Terminating.`
    return createConsequence(isLocal ? 'info' : 'danger', text, [target])
  })
}

const pdbEffect = staticEffect(
  'warning',
  'Pods that match this PodDisruptionBudget will no longer be protected from eviction.',
)
const validatingEffect = staticEffect(
  'danger',
  'This admission configuration will no longer deny requests. Objects admitted after the deletion stay in the cluster, even if you restore the configuration.',
)
const mutatingEffect = staticEffect('warning', 'Requests will no longer be mutated by this configuration.')

const effectsByKind: Readonly<Record<string, EffectFn>> = {
  '/Namespace': namespaceEffects,
  '/PersistentVolumeClaim': describeDataLoss,
  '/PersistentVolume': volumeEffects,
  '/Node': nodeEffects,
  '/Pod': podEffects,
  '/Secret': secretEffects,
  '/Service': serviceEffects,
  '/ServiceAccount': serviceAccountEffects,
  'apps/StatefulSet': statefulSetEffects,
  'apiextensions.k8s.io/CustomResourceDefinition': crdEffects,
  'apiregistration.k8s.io/APIService': apiServiceEffects,
  'policy/PodDisruptionBudget': pdbEffect,
  'admissionregistration.k8s.io/ValidatingWebhookConfiguration': validatingEffect,
  'admissionregistration.k8s.io/ValidatingAdmissionPolicy': validatingEffect,
  'admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding': validatingEffect,
  'admissionregistration.k8s.io/MutatingWebhookConfiguration': mutatingEffect,
  'admissionregistration.k8s.io/MutatingAdmissionPolicy': mutatingEffect,
  'admissionregistration.k8s.io/MutatingAdmissionPolicyBinding': mutatingEffect,
}
