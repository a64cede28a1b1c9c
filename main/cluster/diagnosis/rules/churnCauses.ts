/** Explains an owner that keeps creating revisions or Pods, and an object that keeps being rewritten. */

import {
  type Churn,
  type GraphResource,
  isUnhealthy,
  linkByName,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { parseLastApplied } from '#shared/apiserver/apply/kubectl.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { compare, listChanges } from '#shared/diff/index.ts'
import { formatPath, getFieldManagers } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'
import { createExplanation, type Explanation, minuteMs, type RuleContext } from './causes.ts'
import { findMutations, formatMutations, toAdmissionObjects } from './mutations.ts'

const recentMs = 5 * minuteMs
const minRevisionsWithCollisions = 5
const minRevisions = 10
const maxInspectedObjects = 3
const maxRewrittenFields = 3
const minRejectedPods = 10
/** An owner can have thousands of rejected Pods. */
const rejectedCounts = new WeakMap<RuleContext, Map<GraphResource, number>>()

/** Uses the counters of the object, which can look healthy. */
export function explainChurn(resource: GraphResource, context: RuleContext): Explanation | null {
  const { churn, kind, name } = resource
  if (churn === null) return null
  if (churn.type === 'collisions') return explainCollisions(resource, churn.count, context)
  if (churn.type === 'syncs') return explainSyncs(resource, churn, context)
  if (context.now - churn.lastSeen > recentMs) return null
  return createExplanation('churn', resource, {
    title: `${kind.kind} ${name} keeps being rewritten`,
    detail: `The field managers ${formatNameList(churn.managers)} overwrite each other’s ${churn.field}.\nLet only one of them set this field.`,
    state: 'progressing',
  })
}

/** A rollout that never ends because the template keeps changing. */
export function explainEndlessRollout(owner: GraphResource, context: RuleContext): Explanation | null {
  const revisions = listRecentRevisions(owner, context)
  const spanMs = (revisions.at(-1)?.created ?? 0) - (revisions[0]?.created ?? 0)
  // A restore or a script creates its revisions at once.
  if (revisions.length < minRevisions || spanMs < minuteMs) return null
  const { lines, chain } = describeWriters([owner], context)
  const title = `${owner.kind.kind} ${owner.name} keeps starting rollouts`
  const detail = [`The Pod template changed at least ${revisions.length} times in 5 minutes.`, ...lines].join(
    '\n',
  )
  return { ...createExplanation('churn', owner, { title, detail, state: 'progressing' }), chain }
}

/** Empty unless the Pod's owner keeps replacing Pods that the kubelet rejects. */
export function describeRejectionLoop(pod: GraphResource, context: RuleContext): string {
  const { model, now } = context
  const owner = model.graph.ownerOf(pod)
  const replicas = Number(owner?.health.ready.split('/')[1])
  if (owner === undefined || owner.isFinished || !replicas) return ''
  const counts = getOrCreate(rejectedCounts, context, () => new Map<GraphResource, number>())
  const isRejected = ({ symptom, created }: GraphResource): boolean =>
    symptom?.type === 'rejected' &&
    !/^(Failed|DeadlineExceeded)$/.test(symptom.detail) &&
    now - created < recentMs
  const count = getOrCreate(counts, owner, () => model.graph.childrenOf(owner).filter(isRejected).length)
  // Losing every replica once is not a loop.
  return count < Math.max(minRejectedPods, 3 * replicas)
    ? ''
    : `${owner.kind.kind} ${owner.name} keeps creating Pods: the kubelet rejected or evicted ${count} in 5 minutes.`
}

function listRecentRevisions(owner: GraphResource, { model, now }: RuleContext): readonly GraphResource[] {
  return model.graph
    .childrenOf(owner)
    .filter(({ kind, created }) => kind.key === 'apps/ReplicaSet' && now - created < recentMs)
    .sort((a, b) => a.created - b.created)
}

/** `collisionCount` never resets, so only recent revisions show that the collisions continue. */
function explainCollisions(owner: GraphResource, count: number, context: RuleContext): Explanation | null {
  const { model } = context
  if (!isUnhealthy(owner)) return null
  if (!model.isInScope(owner)) model.requireChildren(owner)
  const revisions = listRecentRevisions(owner, context)
  const latest = revisions.at(-1)
  if (latest === undefined || revisions.length < minRevisionsWithCollisions) return null
  const mutations = findMutations(model.sources, latest, ['CREATE'])
  const objects = toAdmissionObjects(mutations, context)
  const explanation = createExplanation('churn', (objects.length === 1 && objects[0]) || owner, {
    title: `${owner.kind.kind} ${owner.name} keeps creating ReplicaSets`,
    detail: `Each new ReplicaSet differs from the Pod template, probably because of ${formatMutations(mutations) || 'a mutating webhook or policy'}.\nstatus.collisionCount is ${count}. Mutate only Pods, not ReplicaSets.`,
    key: `${owner.kind.kind}|${owner.namespace}/${owner.name}`,
  })
  return { ...explanation, chain: [toLinkedObject(owner), ...objects] }
}

function explainSyncs(
  application: GraphResource,
  { count, objects }: Churn & { type: 'syncs' },
  context: RuleContext,
): Explanation {
  const { model } = context
  const resources = objects
    .slice(0, maxInspectedObjects)
    .map(item => linkByName(model, item, item.namespace, item.name))
    // An Application has no links to the objects of another cluster.
    .filter(({ id }) => application.links.some(link => link.id === id))
    .flatMap(link => model.find(link).resources)
  const { lines, chain } = describeWriters(resources, context)
  const explanation = createExplanation('churn', application, {
    title: `Application ${application.name} stays OutOfSync`,
    detail: [
      `Argo CD still finds differences in ${formatNameList(objects.map(({ kind, name }) => `${kind} ${name}`))} after ${count} syncs.`,
      ...resources.flatMap(resource => describeRewrittenFields(resource, context)),
      ...lines,
      'Put the live value in the source, stop what changes it, or add the field to ignoreDifferences.',
    ].join('\n'),
    state: 'progressing',
  })
  return { ...explanation, chain: [toLinkedObject(application), ...chain] }
}

/** Compares an object with the manifest that was last applied. Server-side apply keeps no such manifest. */
function describeRewrittenFields(resource: GraphResource, { model }: RuleContext): readonly string[] {
  const live = resource.kind.key === '/Secret' ? undefined : model.readObject(resource)
  const applied = live && parseLastApplied(live)
  if (!applied) return []
  const name = `${resource.kind.kind} ${resource.name}`
  return listChanges(compare(applied, live))
    .flatMap(change => {
      if (change.kind !== 'changed' || !change.before || typeof change.before === 'object') return []
      const field = formatPath(change.path)
      // The API server itself converts versions and normalizes quantities.
      if (/^(apiVersion|status)\b|\.(requests|limits|hard|sizeLimit)\b/.test(field)) return []
      // Other values can be credentials.
      return change.path.at(-1) === 'image'
        ? truncate(`${name} was applied with the image ${change.before}, but has ${change.after}.`, 500)
        : `In ${name}, ${field} differs from the applied value.`
    })
    .slice(0, maxRewrittenFields)
}

function describeWriters(
  resources: readonly GraphResource[],
  context: RuleContext,
): Required<Pick<Explanation, 'chain'>> & { readonly lines: readonly string[] } {
  const { model } = context
  const mutations = resources.flatMap(resource => findMutations(model.sources, resource))
  const managers = resources
    // Secret values are never read in the background.
    .flatMap(resource => (resource.kind.key === '/Secret' ? [] : (model.readObject(resource) ?? [])))
    .flatMap(object => getFieldManagers(object).map(({ manager }) => manager))
  return {
    lines: [
      ...(mutations.length > 0 ? [`Matching mutations: ${formatMutations(mutations)}.`] : []),
      ...(managers.length > 0 ? [`Field managers: ${formatNameList([...new Set(managers)])}.`] : []),
    ],
    chain: [...resources.map(toLinkedObject), ...toAdmissionObjects(mutations, context)],
  }
}
