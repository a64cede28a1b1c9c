/** A mismatch has two sides, and either one can be the mistake. This adds the other side to a problem's chain. */

import {
  byId,
  type ClusterModel,
  type GraphResource,
  internKind,
  linkByName,
  namespaceKind,
  nodeKind,
  nodeNameOf,
  podKind,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import { type LinkedObject, podSpecOf } from '#shared/kinds/index.ts'
import { at, type KubeObject, listAt, stringMapAt, textAt } from '#shared/kube/index.ts'
import { matchesNodeAffinity, tolerates, toleratesNode } from '#shared/scheduling/index.ts'
import { findIntendedName } from '#shared/text/index.ts'
import { idOfObject, toLink } from './causes.ts'
import { findDeletion } from './deletedObjects.ts'
import { limitRangeKind } from './limitRanges.ts'
import { findNearMiss } from './nearMiss.ts'

/** The causes that lie in an object which the failing object refers to, or is checked by. */
const dependencyCodes = new Set(['missing', 'key', 'volume', 'quota', 'limitRange', 'podSecurity', 'policy'])
/** More objects than this have nothing in common with one change. */
const maxCounterparts = 2

export function completeChain<Problem extends ClusterProblem>(
  model: ClusterModel,
  problem: Problem,
): Problem {
  const { code, chain, responsibleObject } = problem
  const responsible = model.graph.get(idOfObject(responsibleObject))
  const nearMiss =
    code === 'selector' && responsible?.kind.key === '/Service' ? findNearMiss(model, responsible) : null
  const counterparts = nearMiss ? [nearMiss.workload] : findCounterparts(model, problem)
  const deletion = nearMiss ? null : findDeletion(model, problem)
  const text = nearMiss?.text ?? deletion?.text
  const objects = [
    ...findDependent(model, problem),
    ...chain,
    ...(counterparts.length > maxCounterparts ? [] : counterparts.toSorted(byId).map(toLinkedObject)),
    ...(deletion ? [deletion.object] : []),
  ]
  return {
    ...problem,
    chain: [...new Map(objects.map(item => [idOfObject(item), item])).values()],
    ...(text && { evidence: [{ text, observedAt: 0 }, ...problem.evidence] }),
  }
}

/** If only one object suffers, its own spec is as likely to be wrong as what it depends on. */
function findDependent(
  model: ClusterModel,
  { code, chain, affected, responsibleObject }: ClusterProblem,
): readonly LinkedObject[] {
  if (!dependencyCodes.has(code) || chain.length > 1) return []
  const others = affected.filter(
    item => idOfObject(item) !== idOfObject(responsibleObject) && item.kind !== 'PodDisruptionBudget',
  )
  if (others.length === 1) return others
  // A workload that was scaled up fills the quota for the others.
  const desiredOf = (item: LinkedObject): number =>
    Number(model.graph.get(idOfObject(item))?.health.ready.split('/')[1] ?? 0)
  const total = others.reduce((sum, item) => sum + desiredOf(item), 0)
  return code === 'quota' ? others.filter(item => desiredOf(item) >= total / 2).slice(0, 1) : []
}

function findCounterparts(
  model: ClusterModel,
  { code, responsibleObject, chain, detail, finding }: ClusterProblem,
): readonly GraphResource[] {
  const find = (): readonly GraphResource[] =>
    responsibleObject.ref === null ? [] : model.find(toLink(model, responsibleObject)).resources
  if (responsibleObject.kind === 'PodDisruptionBudget')
    return find().flatMap(pdb => findSelectedWorkloads(model, pdb))
  if (code === 'webhook' && finding.startsWith('webhook-deadlock'))
    return findDeadlockInputs(model, responsibleObject, chain)
  switch (code) {
    case 'targetPort':
    case 'endpoints':
      return find().flatMap(resource => findSelectedWorkloads(model, resource))
    case 'quota':
      // The API server's error for a container without a request or limit, which a LimitRange can supply.
      return detail.includes('must specify ')
        ? model.list(limitRangeKind, responsibleObject.namespace).resources
        : []
    case 'scheduling':
      return find().flatMap(workload => findClosedNodes(model, workload))
    case 'webhook':
    case 'conversion':
    case 'apiService':
      return chain.some(({ kind }) => kind === 'Service')
        ? []
        : find().flatMap(caller => findOnlyService(model, caller))
    case 'expression-fails':
      return find().flatMap(policy => findPolicyInputs(model, policy))
    default:
      return []
  }
}

function findSelectedWorkloads(model: ClusterModel, { links }: GraphResource): readonly GraphResource[] {
  const selected = links
    .filter(({ selector }) => selector !== null)
    .flatMap(link => model.find(link).resources)
  return [...new Set(selected.map(item => model.rootOf(item)))]
}

/** The node that a webhook's Pods had to leave, and their namespace if it lacks a label that would exempt it. */
function findDeadlockInputs(
  model: ClusterModel,
  configuration: LinkedObject,
  chain: readonly LinkedObject[],
): readonly GraphResource[] {
  const workload = chain.map(item => model.graph.get(idOfObject(item))).findLast(item => item?.podLabels)
  if (workload === undefined) return []
  const exemptsByLabel = listAt(model.graph.get(idOfObject(configuration))?.object, 'webhooks')
    .flatMap(webhook => listAt(webhook, 'namespaceSelector', 'matchExpressions'))
    .some(item => /Not/.test(textAt(item, 'operator')) && at(item, 'key') !== 'kubernetes.io/metadata.name')
  const namespaces = exemptsByLabel
    ? model.find(linkByName(model, namespaceKind, '', workload.namespace)).resources
    : []
  const nodes = findClosedNodes(model, workload).filter(
    ({ excerpt }) =>
      at(excerpt, 'spec', 'unschedulable') === true ||
      listAt(excerpt, 'spec', 'taints').some(taint => at(taint, 'effect') === 'NoExecute'),
  )
  return [...namespaces, ...nodes]
}

function findOnlyService(model: ClusterModel, { links }: GraphResource): readonly GraphResource[] {
  return links.length === 1 ? links.flatMap(link => model.find(link).resources) : []
}

function findPolicyInputs(model: ClusterModel, policy: GraphResource): readonly GraphResource[] {
  if (at(policy.object, 'spec', 'paramKind') === undefined) return []
  const bindings = model.findReferrers(
    policy,
    internKind({ ...policy.kind, kind: `${policy.kind.kind}Binding` }),
  ).resources
  const links = bindings
    .flatMap(binding => model.linksOf(binding))
    .filter(({ relation }) => relation === 'uses parameters')
  return [...bindings, ...links.flatMap(link => model.find(link).resources)]
}

/** The nodes that are meant for a workload, but that a cordon, a taint or a label keeps it from. */
function findClosedNodes(model: ClusterModel, workload: GraphResource): readonly GraphResource[] {
  const object = model.readObject(workload)
  if (object === undefined) return []
  const pod = { spec: podSpecOf(object) }
  const neighbors = [...model.graph.select(workload.namespace, [])].filter(({ kind }) => kind === podKind)
  const hosts = new Set(neighbors.map(nodeNameOf))
  const isCordoned = (node: KubeObject): boolean => at(node, 'spec', 'unschedulable') === true
  const all = model.list(nodeKind, '').resources.flatMap(({ excerpt }) => excerpt ?? [])
  const related = all.filter(
    node =>
      hosts.has(node.metadata.name) || listAt(node, 'spec', 'taints').some(taint => tolerates(pod, taint)),
  )
  const pool = related.length > 0 ? related : all
  const matching = pool.filter(node => matchesNodeAffinity(pod, node))
  const hasLostLabel = (node: KubeObject): boolean =>
    Object.entries(stringMapAt(pod, 'spec', 'nodeSelector') ?? {}).some(([key, wanted]) => {
      const labelOf = (item: KubeObject): string => textAt(item, 'metadata', 'labels', key)
      return labelOf(node) === '' ? related.some(labelOf) : findIntendedName(wanted, [labelOf(node)]) !== null
    })
  const closed =
    matching.length > 0
      ? matching.filter(node => isCordoned(node) || !toleratesNode(pod, node))
      : related.filter(hasLostLabel)
  if (closed.length > maxCounterparts) return []
  return closed.flatMap(
    ({ metadata: { name } }) =>
      model.find(toLink(model, { kind: 'Node', namespace: '', name, ref: null })).resources,
  )
}
