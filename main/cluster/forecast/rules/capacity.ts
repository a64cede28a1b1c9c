import { type GraphResource, linkByName, namespaceKind, podKind } from '#main/cluster/model/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { kinds, longRunningWorkloads, namespaceOf } from '#shared/kinds/index.ts'
import type { Labels } from '#shared/kube/index.ts'
import { type KubeObject, type LabelSelector, matchesLabels, textAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { hasWideAntiAffinity, type SchedulingState } from '#shared/scheduling/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import { findPodsOnNode, toDeletion } from './removals.ts'
import { isActivePod, outlineOf, readWorkload } from './workloads.ts'

/** The room on nodes and in quotas, as Pods stop and start. The differences from `cluster` are kept apart. */
export class Capacity implements SchedulingState {
  readonly cluster: ClusterSide
  readonly stopped: Set<GraphResource>
  readonly started: KubeObject[]
  /** Lookups in `cluster`, which forks share. */
  readonly #storedPods: Map<string, readonly GraphResource[]>

  constructor(cluster: ClusterSide, base?: Capacity) {
    this.cluster = cluster
    this.stopped = new Set(base?.stopped)
    this.started = [...(base?.started ?? [])]
    this.#storedPods = base === undefined ? new Map() : base.#storedPods
  }

  fork(): Capacity {
    return new Capacity(this.cluster, this)
  }

  adopt(fork: Capacity): void {
    for (const pod of fork.stopped) this.stopped.add(pod)
    this.started.push(...fork.started.slice(this.started.length))
  }

  get changes(): readonly ObjectChange[] {
    return [...[...this.stopped].map(toDeletion), ...this.started.map(after => ({ before: null, after }))]
  }

  get nodes(): ReadonlyMap<string, KubeObject> {
    return this.cluster.objects(kinds.node, '')
  }

  podsOnNode(name: string): readonly KubeObject[] {
    return this.#merge(
      getOrCreate(this.#storedPods, `node|${name}`, () => findPodsOnNode(this.cluster, name)),
      pod => textAt(pod, 'spec', 'nodeName') === name,
    )
  }

  selectPods(namespace: string, selector: LabelSelector): readonly KubeObject[] {
    const pods =
      namespace === ''
        ? this.cluster.resources(podKind, '').filter(({ labels }) => matchesLabels(selector, labels))
        : this.cluster.select(namespace, selector)
    return this.#merge(
      pods,
      pod => ['', namespaceOf(pod)].includes(namespace) && matchesLabels(selector, pod.metadata.labels),
    )
  }

  podsWithAntiAffinity(namespace: string): readonly KubeObject[] {
    const { cluster } = this
    const pods = getOrCreate(this.#storedPods, `antiAffinity|${namespace}`, () =>
      longRunningWorkloads
        .flatMap(kind => cluster.resources(kind, namespace))
        .filter(item => item.hasWideAntiAffinity)
        .flatMap(({ id }) => readWorkload(cluster, id)?.pods ?? []),
    )
    return this.#merge(pods, pod => hasWideAntiAffinity(pod.spec))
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
