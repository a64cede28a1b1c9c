import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Revision } from '#shared/ipc/index.ts'
import { kindInfo, kindOf, nestPodTemplate, revisionTemplate, selectorAt } from '#shared/kinds/index.ts'
import { at, isMapping, type KubeObject, printLabelSelector, textAt } from '#shared/kube/index.ts'

export interface RolloutRevision {
  readonly revision: Revision
  /** A copy of the workload with only its identity and `spec.template`. */
  readonly object: KubeObject
}

const revisionAnnotation = 'deployment.kubernetes.io/revision'

export function hasRolloutHistory(object: KubeObject): boolean {
  return kindInfo(kindOf(object)).revisionKind !== undefined
}

/**
 * Lists the revisions that a workload can roll back to, newest first: ReplicaSets for a Deployment, and
 * ControllerRevisions for a StatefulSet or DaemonSet.
 * @throws AppError
 */
export async function readRolloutRevisions(
  api: ApiClient,
  workload: KubeObject,
  signal: AbortSignal,
): Promise<readonly RolloutRevision[]> {
  const { revisionKind } = kindInfo(kindOf(workload))
  const resource = revisionKind && api.findKind(revisionKind.group, revisionKind.kind)
  const selector = selectorAt(workload, 'spec', 'selector')
  if (!resource || selector === null) return []
  const list = await api.list(resource, {
    namespace: workload.metadata.namespace ?? '',
    labelSelector: printLabelSelector(selector),
    signal,
  })
  return list.items
    .filter(item => item.metadata.ownerReferences?.some(reference => reference.uid === workload.metadata.uid))
    .map(item => ({ item, revision: getRevisionNumber(item) }))
    .sort((a, b) => b.revision - a.revision)
    .map(({ item, revision }) => toRolloutRevision(workload, item, revision))
}

function getRevisionNumber(item: KubeObject): number {
  const revision = Number(textAt(item, 'metadata', 'annotations', revisionAnnotation) || at(item, 'revision'))
  return Number.isFinite(revision) ? revision : 0
}

function toRolloutRevision(workload: KubeObject, item: KubeObject, revision: number): RolloutRevision {
  return {
    revision: {
      id: `kept:${item.metadata.uid ?? item.metadata.name}`, // The prefix marks a stored revision.
      origin: 'stored',
      part: 'template',
      label: `${item.kind} ${item.metadata.name}, revision ${revision}`,
      timestamp: Date.parse(String(item.metadata.creationTimestamp)) || 0,
      managers: [],
      isStatusOnly: false,
    },
    object: toTemplateObject(workload, revisionTemplate(item, kindOf(workload))),
  }
}

/** Omits the `pod-template-hash` label, which the controller adds. */
function toTemplateObject(workload: KubeObject, template: unknown): KubeObject {
  const { name, namespace } = workload.metadata
  return {
    apiVersion: workload.apiVersion,
    kind: workload.kind,
    metadata: namespace === undefined ? { name } : { name, namespace },
    ...nestPodTemplate(kindOf(workload), withoutHash(template)),
  }
}

function withoutHash(template: unknown): object {
  const labels = at(template, 'metadata', 'labels')
  if (!isMapping(template) || !isMapping(template.metadata) || !isMapping(labels)) return template ?? {}
  const { 'pod-template-hash': _hash, ...rest } = labels
  return { ...template, metadata: { ...template.metadata, labels: rest } }
}
