import {
  type GraphResource,
  linkByName,
  namespaceKind,
  nodeNameOf,
  podKind,
} from '#main/cluster/model/index.ts'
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
  readonly #stopped: Set<GraphResource>
  readonly #started: KubeObject[]
  /** The started Pods for which `hasWideAntiAffinity` is true. */
  readonly #startedWithAntiAffinity: KubeObject[]
  /** The Pods of each node on which one has stopped or started. Null until they are needed. */
  readonly #changedNodes: Map<string, readonly KubeObject[] | null>
  /** The Pods of the other nodes, which forks share. Placing one Pod reads many nodes. */
  readonly #unchangedNodes: Map<string, readonly KubeObject[]>
  /** Lookups in `cluster`, which forks share. */
  readonly #storedPods: Map<string, readonly GraphResource[]>

  constructor(cluster: ClusterSide, base?: Capacity) {
    this.cluster = cluster
    this.#stopped = new Set(base?.stopped)
    this.#started = [...(base?.started ?? [])]
    this.#startedWithAntiAffinity = base === undefined ? [] : [...base.#startedWithAntiAffinity]
    this.#changedNodes = new Map(base === undefined ? [] : base.#changedNodes)
    this.#unchangedNodes = base === undefined ? new Map() : base.#unchangedNodes
    this.#storedPods = base === undefined ? new Map() : base.#storedPods
  }

  get stopped(): ReadonlySet<GraphResource> {
    return this.#stopped
  }

  get started(): readonly KubeObject[] {
    return this.#started
  }

  stop(pod: GraphResource): void {
    if (this.#stopped.has(pod)) return
    this.#stopped.add(pod)
    const name = nodeNameOf(pod)
    this.#changedNodes.set(
      name,
      this.#changedNodes.get(name)?.filter(item => item !== outlineOf(pod)) ?? null,
    )
  }

  start(pod: KubeObject): void {
    this.#started.push(pod)
    if (hasWideAntiAffinity(pod.spec)) this.#startedWithAntiAffinity.push(pod)
    const name = textAt(pod, 'spec', 'nodeName')
    this.#changedNodes.set(name, this.#changedNodes.get(name)?.concat(pod) ?? null)
  }

  fork(): Capacity {
    return new Capacity(this.cluster, this)
  }

  /** Takes over the changes of a fork. This capacity must not have changed since. */
  adopt(fork: Capacity): void {
    for (const pod of fork.stopped) this.stop(pod)
    for (const pod of fork.started.slice(this.started.length)) this.start(pod)
    for (const [name, pods] of fork.#changedNodes) this.#changedNodes.set(name, pods)
  }

  get changes(): readonly ObjectChange[] {
    return [...[...this.stopped].map(toDeletion), ...this.started.map(after => ({ before: null, after }))]
  }

  get nodes(): ReadonlyMap<string, KubeObject> {
    return this.cluster.objects(kinds.node, '')
  }

  podsOnNode(name: string): readonly KubeObject[] {
    const readPods = (): readonly KubeObject[] =>
      this.#merge(
        getOrCreate(this.#storedPods, `node|${name}`, () => findPodsOnNode(this.cluster, name)),
        this.started.filter(pod => textAt(pod, 'spec', 'nodeName') === name),
      )
    if (!this.#changedNodes.has(name)) return getOrCreate(this.#unchangedNodes, name, readPods)
    const pods = this.#changedNodes.get(name) ?? readPods()
    this.#changedNodes.set(name, pods)
    return pods
  }

  selectPods(namespace: string, selector: LabelSelector): readonly KubeObject[] {
    const pods =
      namespace === ''
        ? this.cluster.resources(podKind, '').filter(({ labels }) => matchesLabels(selector, labels))
        : this.cluster.select(namespace, selector)
    return this.#merge(
      pods,
      this.started.filter(
        pod => ['', namespaceOf(pod)].includes(namespace) && matchesLabels(selector, pod.metadata.labels),
      ),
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
    return this.#merge(pods, this.#startedWithAntiAffinity)
  }

  namespaceLabels(name: string): Labels {
    return this.cluster.find(linkByName(this.cluster.model, namespaceKind, '', name))?.labels ?? {}
  }

  #merge(stored: readonly GraphResource[], started: readonly KubeObject[]): readonly KubeObject[] {
    return [...stored.filter(pod => isActivePod(pod) && !this.stopped.has(pod)).map(outlineOf), ...started]
  }
}
