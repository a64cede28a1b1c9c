import { Diagnosis, type DiagnosisInputs, getRequiredLinks } from '#main/cluster/diagnosis/index.ts'
import {
  type ClusterModel,
  type GraphResource,
  internKind,
  type Kind,
  type Link,
  linkByName,
  podKind,
} from '#main/cluster/model/index.ts'
import { getOrCreate, type Steps } from '#shared/async/index.ts'
import { type Failure, type GroupKind, kindOf, namespaceOf } from '#shared/kinds/index.ts'
import {
  at,
  isEqual,
  itemsOf,
  type KubeObject,
  type LabelSelector,
  type ObjectListState,
  printLabelSelector,
} from '#shared/kube/index.ts'
import { type ObjectChange, Overlay } from '#shared/overlay/index.ts'
import type { Side } from './admission.ts'
import type { ForecastContext } from './context.ts'

type ObjectIndex = ReadonlyMap<string, ReadonlyMap<string, KubeObject>>

const replicaSetKind = internKind({ group: 'apps', kind: 'ReplicaSet' })
const indexes = new WeakMap<ObjectListState, ObjectIndex>()

export function changedObject({ before, after }: ObjectChange): KubeObject {
  return (after ?? before) as KubeObject
}

export function hasFieldChanged({ before, after }: ObjectChange, ...path: readonly string[]): boolean {
  return !isEqual(at(before, ...path), at(after, ...path))
}

/** One state of the cluster, with the lookups that forecast rules share. */
export class ClusterSide {
  readonly context: ForecastContext
  readonly model: ClusterModel
  readonly side: Side
  readonly #lists = new Map<string, ObjectListState>()
  readonly #resources = new Map<Kind, ReadonlyMap<string, readonly GraphResource[]>>()

  constructor(context: ForecastContext, model: ClusterModel = context.input.model, side: Side = 'before') {
    this.context = context
    this.model = model
    this.side = side
  }

  with(changes: readonly ObjectChange[], side: Side = this.side): ClusterSide {
    if (changes.length === 0 && side === this.side) return this
    return new ClusterSide(this.context, this.model.with(new Overlay(changes)), side)
  }

  linkTo(object: KubeObject): Link {
    return linkByName(this.model, kindOf(object), namespaceOf(object), object.metadata.name)
  }

  /** Like `ClusterModel.find`, but many objects share one watch. */
  find(link: Link): GraphResource | undefined {
    if (link.selector !== null) return this.select(link.namespace, link.selector)[0]
    if (!this.model.graph.isPlanned(link.id) && !this.context.mayFilter(link.kind, link.id))
      this.model.require(link.kind, this.context.scopeOf(link.namespace))
    return this.model.find(link).resources[0]
  }

  /** The Pods and workloads whose Pod labels match. */
  select(namespace: string, selector: LabelSelector): readonly GraphResource[] {
    this.#requireSelected(podKind, namespace, printLabelSelector(selector))
    return [...this.model.graph.select(namespace, selector)]
  }

  /** Asks for the Pods of a workload, and for the objects between the two. */
  requirePods({ kind, namespace, selector }: GraphResource): void {
    if (kind.kind === 'Deployment') this.#requireSelected(replicaSetKind, namespace, selector)
    this.#requireSelected(podKind, namespace, kind.kind === 'CronJob' ? 'job-name' : selector)
  }

  #requireSelected(kind: Kind, namespace: string, labelSelector: string): void {
    if (this.context.mayFilter(kind, `${namespace}|${labelSelector}`))
      this.model.require(kind, namespace, () => ({ labelSelector }))
    else this.model.require(kind, this.context.scopeOf(namespace))
  }

  /** An empty namespace means all namespaces. */
  resources(groupKind: GroupKind, namespace: string): readonly GraphResource[] {
    const kind = internKind(groupKind)
    if (this.model.findKind(kind.group, kind.kind) === null) return []
    this.model.require(kind, this.context.scopeOf(namespace))
    const all = this.model.graph.ofKind(kind)
    if (namespace === '') return [...all]
    return (
      getOrCreate(this.#resources, kind, () => Map.groupBy(all, item => item.namespace)).get(namespace) ?? []
    )
  }

  /** Whole objects by name. Pass an empty namespace for a cluster-scoped kind. */
  objects({ group, kind }: GroupKind, namespace: string): ReadonlyMap<string, KubeObject> {
    const read = (scope: string): ObjectListState =>
      getOrCreate(this.#lists, `${group}/${kind}|${scope}`, () =>
        this.model.sources.readKind(group, kind, { namespace: scope }),
      )
    const shared = read(this.context.scopeOf(namespace))
    const list = shared.state === 'unreadable' ? read(namespace) : shared
    return getOrCreate(indexes, list, () => indexObjects(itemsOf(list))).get(namespace) ?? new Map()
  }

  /** Reads objects by name, until there are so many that one watch of their kind is cheaper. */
  readNamed(link: Pick<Link, 'id' | 'kind' | 'namespace' | 'name'>): KubeObject | undefined {
    return this.model.graph.isPlanned(link.id) || this.context.mayFilter(link.kind, link.id)
      ? this.model.readObject(link)
      : this.objects(link.kind, link.namespace).get(link.name)
  }

  /** A partial snapshot cannot show that an object does not exist. */
  isMissing(link: Link): boolean {
    if (this.find(link) !== undefined || !this.model.isMissing(link)) return false
    const { mayLackCrds, assumeComplete } = this.model.sources.servedApis
    if (!mayLackCrds || assumeComplete || this.model.graph.isPlanned(link.id)) return true
    this.context.gaps.add(
      `${link.kind.kind} ${link.name} is not in the snapshot. It may exist in the cluster.`,
    )
    return false
  }

  *findFailures(): Steps<readonly Failure[]> {
    const { admission, model } = this.context.input
    const { failures, gaps } = yield* admission.findFailures(model, this.model, this.side)
    for (const gap of gaps) this.context.gaps.add(gap)
    return failures
  }

  diagnose(failures: readonly Failure[] = [], predict?: DiagnosisInputs['predict']): Diagnosis {
    const reports = [{ failures, complete: true, unreadable: [], staleSince: null }]
    return new Diagnosis({
      model: this.model,
      evidence: { reports, trace: () => undefined },
      now: this.context.input.now,
      predict: (resource, context) => {
        // The diagnosis would watch each referenced object by name, which many namespaces cannot afford.
        if (this.context.isClusterWide) for (const link of getRequiredLinks(resource)) this.find(link)
        return predict?.(resource, context)
      },
    })
  }
}

function indexObjects(objects: readonly KubeObject[]): ObjectIndex {
  const index = new Map<string, Map<string, KubeObject>>()
  for (const object of objects)
    getOrCreate(index, namespaceOf(object), () => new Map()).set(object.metadata.name, object)
  return index
}
