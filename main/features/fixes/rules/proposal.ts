import type { ClusterModel } from '#main/cluster/model/index.ts'
import type { AdviceSubject } from '#shared/ipc/index.ts'
import { type GroupKind, kindOf, podSpecOf, podTemplatePath } from '#shared/kinds/index.ts'
import { type Fields, isMapping, itemsOf, type KubeObject, listAt, mapValues } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'

/** A fix that the forecast has not checked yet. */
export interface Proposal {
  readonly label: string
  readonly title: string
  readonly change: ObjectChange
  /** Only the user knows the right values. */
  readonly needsInput?: boolean
  readonly weakens?: boolean
  /** Offered only if the forecast shows that it helps. */
  readonly isGuess?: boolean
  /** It works through a controller's retry, which the forecast does not follow. */
  readonly needsRetry?: boolean
  /** A doubt that the forecast cannot settle. */
  readonly caveat?: string
  /** Set for a rollback. */
  readonly revision?: number
}

export interface FixContext {
  readonly model: ClusterModel
  readonly problem: AdviceSubject
  readonly now: number
  /** The problem's objects that exist and can be read. Secrets have only their metadata. */
  readonly objects: readonly KubeObject[]
  readonly responsible: KubeObject | undefined
  /** The objects whose Pod template can be changed. */
  readonly workloads: readonly KubeObject[]
}

export function labelOf({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata.name}`
}

export function toUpdate(before: KubeObject, after: unknown): ObjectChange {
  return { before, after: after as KubeObject }
}

export function proposeEdit(object: KubeObject, label: string, title: string): Proposal {
  return { label, title, change: toUpdate(object, object), needsInput: true }
}

export function podSpecPath(workload: KubeObject): readonly string[] {
  return [...podTemplatePath(kindOf(workload)), 'spec']
}

export function listContainers(workload: KubeObject): readonly unknown[] {
  return ['initContainers', 'containers'].flatMap(field => listAt(podSpecOf(workload), field))
}

export function listNames(
  model: ClusterModel,
  { group, kind }: GroupKind,
  namespace: string,
): readonly string[] {
  return itemsOf(model.sources.readKind(group, kind, { namespace, format: 'metadata' })).map(
    ({ metadata }) => metadata.name,
  )
}

/**
 * Copies an object, and passes each mapping outside its metadata and status through `replace`.
 * `field` is the name of the mapping, or of the list that contains it.
 */
export function mapMappings(
  object: KubeObject,
  replace: (mapping: Fields, field: string) => Fields,
): KubeObject {
  const visit = (value: unknown, field: string): unknown => {
    if (field === 'metadata' || field === 'status') return value
    if (Array.isArray(value)) return value.map(item => visit(item, field))
    return isMapping(value) ? mapValues(replace(value, field), visit) : value
  }
  return visit(object, '') as KubeObject
}
