import { isDeepStrictEqual } from 'node:util'
import type { Contract, ResultOf } from '#shared/ipc/index.ts'
import {
  kindInfo,
  kindOf,
  ownersOf,
  podTemplatePath,
  revisionTemplate,
  selectorAt,
} from '#shared/kinds/index.ts'
import {
  at,
  isMapping,
  type KubeObject,
  listAt,
  numberAt,
  printLabelSelector,
  stringMapAt,
  textAt,
} from '#shared/kube/index.ts'
import { listByGroupKind } from './listing.ts'
import { type OperationContext, operationError, type Target } from './targets.ts'

/** `name` is the ReplicaSet or ControllerRevision. `changeCause` is the annotation, or '' if unset. */
export type WorkloadRevision = ResultOf<Contract['operations.revisions']>[number]

export const changeCauseAnnotation = 'kubernetes.io/change-cause'
const revisionAnnotation = 'deployment.kubernetes.io/revision'

/**
 * Lists the revisions that a workload can roll back to, newest first.
 * @throws AppError if the kind has no revisions or they cannot be listed
 */
export async function listRevisions(
  ctx: OperationContext,
  target: Target,
): Promise<readonly WorkloadRevision[]> {
  const { revisionKind } = kindInfo(ctx.info)
  if (revisionKind === undefined)
    throw operationError('WrongKind', 'Only Deployments, StatefulSets and DaemonSets have revisions.')
  const { items, listError } = await listByGroupKind(ctx, revisionKind, {
    namespace: target.ref.namespace,
    labelSelector: printLabelSelector(selectorAt(target.object, 'spec', 'selector') ?? []),
  })
  if (listError !== null) throw operationError('Unreadable', `Cannot list revisions. ${listError}`)
  const owned = items.filter(({ object }) => isOwnedBy(object, target.object))
  const revisions = owned.flatMap(({ object }) => parseRevision(object, target.object))
  revisions.sort((a, b) => b.revision - a.revision)
  // Defaults from another server version can prevent an exact template match. In that case, the newest
  // revision is current once the controller has observed the generation.
  const isObserved =
    numberAt(target.object, 'status', 'observedGeneration') === target.object.metadata.generation
  if (!isObserved || revisions.some(({ isCurrent }) => isCurrent)) return revisions
  return revisions.map((revision, index) => ({ ...revision, isCurrent: index === 0 }))
}

function isOwnedBy(object: KubeObject, owner: KubeObject): boolean {
  return ownersOf(object).some(({ uid, isController }) => uid === owner.metadata.uid && isController)
}

function parseRevision(object: KubeObject, owner: KubeObject): readonly WorkloadRevision[] {
  const annotations = stringMapAt(object, 'metadata', 'annotations') ?? {}
  const isReplicaSet = object.kind === 'ReplicaSet'
  const template = normalizeTemplate(revisionTemplate(object, kindOf(owner)))
  const revision = isReplicaSet
    ? Number(annotations[revisionAnnotation] ?? Number.NaN)
    : (numberAt(object, 'revision') ?? Number.NaN)
  if (template === null || !Number.isInteger(revision)) return []
  return [
    {
      revision,
      name: object.metadata.name,
      at: Date.parse(object.metadata.creationTimestamp ?? '') || 0,
      changeCause: annotations[changeCauseAnnotation] ?? '',
      images: imagesOf(template),
      isCurrent: isDeepStrictEqual(template, at(owner, ...podTemplatePath(kindOf(owner)))),
      template,
    },
  ]
}

/** Strips the `pod-template-hash` label and the `$patch` directive. */
function normalizeTemplate(value: unknown): Readonly<Record<string, unknown>> | null {
  if (!isMapping(value)) return null
  const { $patch: _directive, ...template } = value
  const labels = stringMapAt(template, 'metadata', 'labels')
  if (labels === null || !Object.hasOwn(labels, 'pod-template-hash')) return template
  const { 'pod-template-hash': _hash, ...userLabels } = labels
  return { ...template, metadata: { ...(template.metadata as object), labels: userLabels } }
}

function imagesOf(template: unknown): readonly string[] {
  const containers = ['initContainers', 'containers'].flatMap(field => listAt(template, 'spec', field))
  return [...new Set(containers.map(container => textAt(container, 'image')))]
}
