import { kindOf, ownersOf, podTemplatePath, revisionTemplate } from '#shared/kinds/index.ts'
import {
  at,
  type Fields,
  isEqual,
  isMapping,
  type KubeObject,
  listAt,
  numberAt,
  stringMapAt,
  textAt,
} from '#shared/kube/index.ts'

export interface WorkloadRevision {
  readonly revision: number
  /** The name of the ReplicaSet or ControllerRevision. */
  readonly name: string
  readonly at: number
  /** The annotation, or '' if unset. */
  readonly changeCause: string
  readonly images: readonly string[]
  readonly isCurrent: boolean
  readonly template: Fields
}

export const changeCauseAnnotation = 'kubernetes.io/change-cause'
const revisionAnnotation = 'deployment.kubernetes.io/revision'

/** The workload's revisions among these ReplicaSets or ControllerRevisions, newest first. */
export function readRevisions(
  workload: KubeObject,
  items: readonly KubeObject[],
): readonly WorkloadRevision[] {
  const owned = items.filter(object => isOwnedBy(object, workload))
  const revisions = owned.flatMap(object => parseRevision(object, workload))
  revisions.sort((a, b) => b.revision - a.revision)
  // Defaults from another server version can prevent an exact template match. In that case, the newest
  // revision is current once the controller has observed the generation.
  const isObserved = numberAt(workload, 'status', 'observedGeneration') === workload.metadata.generation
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
      isCurrent: isEqual(template, at(owner, ...podTemplatePath(kindOf(owner)))),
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
