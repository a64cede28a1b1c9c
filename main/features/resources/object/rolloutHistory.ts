import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Revision } from '#shared/ipc/index.ts'
import { selectorAt } from '#shared/kinds/index.ts'
import { at, isMapping, type KubeObject, printLabelSelector, textAt } from '#shared/kube/index.ts'

export interface RolloutRevision {
  readonly revision: Revision
  /** A copy of the workload with only its identity and `spec.template`. */
  readonly object: KubeObject
}

const revisionAnnotation = 'deployment.kubernetes.io/revision'
const revisionKinds: ReadonlyMap<string, 'ReplicaSet' | 'ControllerRevision'> = new Map([
  ['Deployment', 'ReplicaSet'],
  ['StatefulSet', 'ControllerRevision'],
  ['DaemonSet', 'ControllerRevision'],
])

export function hasRolloutHistory(object: KubeObject): boolean {
  return String(object.apiVersion).startsWith('apps/') && revisionKinds.has(object.kind)
}

/**
 * Lists the revisions that a workload can roll back to, newest first: ReplicaSets for a Deployment, and
 * ControllerRevisions for a StatefulSet or DaemonSet.
 * @throws AppError
 */
export async function readRolloutRevisions(
  api: ApiClient,
  owner: KubeObject,
  signal: AbortSignal,
): Promise<readonly RolloutRevision[]> {
  const kind = revisionKinds.get(owner.kind)
  const resource = kind === undefined ? null : api.findKind('apps', kind)
  const selector = selectorAt(owner, 'spec', 'selector')
  if (kind === undefined || resource === null || selector === null) return []
  const list = await api.list(resource, {
    namespace: owner.metadata.namespace ?? '',
    labelSelector: printLabelSelector(selector),
    signal,
  })
  return list.items
    .filter(item => item.metadata.ownerReferences?.some(reference => reference.uid === owner.metadata.uid))
    .map(item => ({ item, number: getRevisionNumber(item) }))
    .sort((a, b) => b.number - a.number)
    .map(({ item, number }) => toRolloutRevision(owner, kind, item, number))
}

function getRevisionNumber(item: KubeObject): number {
  const number = Number(textAt(item, 'metadata', 'annotations', revisionAnnotation) || at(item, 'revision'))
  return Number.isFinite(number) ? number : 0
}

function toRolloutRevision(
  owner: KubeObject,
  kind: string,
  item: KubeObject,
  number: number,
): RolloutRevision {
  const created = Date.parse(String(item.metadata.creationTimestamp))
  const template = kind === 'ReplicaSet' ? at(item, 'spec', 'template') : at(item, 'data', 'spec', 'template')
  return {
    revision: {
      id: `kept:${item.metadata.uid ?? item.metadata.name}`,
      origin: 'stored',
      part: 'template',
      label: `${kind} ${item.metadata.name}, revision ${number}`,
      at: Number.isNaN(created) ? 0 : created,
      managers: [],
      isStatusOnly: false,
    },
    object: templateOnly(owner, template),
  }
}

/** Omits the `pod-template-hash` label, which the controller adds. */
function templateOnly(owner: KubeObject, template: unknown): KubeObject {
  return {
    apiVersion: owner.apiVersion,
    kind: owner.kind,
    metadata: {
      name: owner.metadata.name,
      ...(owner.metadata.namespace === undefined ? {} : { namespace: owner.metadata.namespace }),
    },
    spec: { template: withoutHash(template) },
  }
}

function withoutHash(template: unknown): unknown {
  const labels = at(template, 'metadata', 'labels')
  if (!isMapping(template) || !isMapping(template.metadata) || !isMapping(labels)) return template ?? {}
  const { 'pod-template-hash': _hash, ...rest } = labels
  return { ...template, metadata: { ...template.metadata, labels: rest } }
}
