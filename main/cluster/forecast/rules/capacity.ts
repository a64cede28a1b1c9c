import { type GraphResource, linkByName, namespaceKind, podKind } from '#main/cluster/model/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { kinds, namespaceOf } from '#shared/kinds/index.ts'
import type { Labels } from '#shared/kube/index.ts'
import { isSet, type KubeObject, type LabelSelector, matchesLabels, textAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { requiredField, type SchedulingState } from '#shared/scheduling/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import { findPodsOnNode, toDeletion } from './removals.ts'
import { isActivePod, outlineOf } from './workloads.ts'

/** The room on nodes and in quotas, as Pods stop and start. The differences from `cluster` are kept apart. */
export class Capacity implements SchedulingState {
  readonly cluster: ClusterSide
  readonly stopped: Set<GraphResource>
  readonly started: KubeObject[]
  readonly #podsWithAntiAffinity: Map<string, readonly GraphResource[]>

  constructor(cluster: ClusterSide, base?: Capacity) {
    this.cluster = cluster
    this.stopped = new Set(base?.stopped)
    this.started = [...(base?.started ?? [])]
    this.#podsWithAntiAffinity = base === undefined ? new Map() : base.#podsWithAntiAffinity
  }

  fork(): Capacity {
    return new Capacity(this.cluster, this)
  }

  get changes(): readonly ObjectChange[] {
    return [...[...this.stopped].map(toDeletion), ...this.started.map(after => ({ before: null, after }))]
  }

  get nodes(): ReadonlyMap<string, KubeObject> {
    return this.cluster.objects(kinds.node, '')
  }

  podsOnNode(name: string): readonly KubeObject[] {
    return this.#merge(findPodsOnNode(this.cluster, name), pod => textAt(pod, 'spec', 'nodeName') === name)
  }

  selectPods(namespace: string, selector: LabelSelector): readonly KubeObject[] {
    const all = this.cluster.resources(podKind, namespace)
    const pods =
      namespace === ''
        ? all.filter(({ labels }) => matchesLabels(selector, labels))
        : [...this.cluster.model.graph.select(namespace, selector)]
    return this.#merge(
      pods,
      pod => ['', namespaceOf(pod)].includes(namespace) && matchesLabels(selector, pod.metadata.labels),
    )
  }

  podsWithAntiAffinity(namespace: string): readonly KubeObject[] {
    const hasTerms = (pod: unknown): boolean =>
      isSet(pod, 'spec', 'affinity', 'podAntiAffinity', requiredField)
    const pods = getOrCreate(this.#podsWithAntiAffinity, namespace, () =>
      this.cluster.resources(podKind, namespace).filter(({ pod }) => hasTerms(pod)),
    )
    return this.#merge(pods, pod => namespaceOf(pod) === namespace && hasTerms(pod))
  }

  namespaceLabels(name: string): Labels {
    return this.cluster.find(linkByName(this.cluster.model, namespaceKind, '', name))?.labels ?? {}
  }

  #merge(stored: readonly GraphResource[], matches: (pod: KubeObject) => boolean): readonly KubeObject[] {
    return [
      ...stored.filter(pod => isActivePod(pod) && !this.stopped.has(pod)).map(outlineOf),
      ...this.started.filter(matches),
    ]
  }
}
