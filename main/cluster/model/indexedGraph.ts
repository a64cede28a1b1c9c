import { type LabelSelector, matchesLabels } from '#shared/kube/index.ts'
import { ResourceGraph } from './graph.ts'
import { eventKind, type GraphResource, type Kind, podKind } from './graphResource.ts'
import { ResourceIndex } from './resourceIndex.ts'

type GraphListener = (id: string, before: GraphResource | undefined, after: GraphResource | undefined) => void

/** A graph that stores its objects. An update reindexes only the changed object. */
export class IndexedGraph extends ResourceGraph {
  readonly #resources = new Map<string, GraphResource>()
  readonly #byKind = new ResourceIndex()
  readonly #byOwner = new ResourceIndex()
  readonly #byTarget = new ResourceIndex()
  readonly #byPodLabel = new ResourceIndex()
  readonly #eventsByObject = new ResourceIndex()
  readonly #listeners: GraphListener[] = []

  onChange(listener: GraphListener): void {
    this.#listeners.push(listener)
  }

  all(): Iterable<GraphResource> {
    return this.#resources.values()
  }

  get(id: string): GraphResource | undefined {
    return this.#resources.get(id)
  }

  set(id: string, resource: GraphResource | undefined): void {
    const before = this.#resources.get(id)
    if (before === resource) return
    if (before !== undefined) this.#index(before, false)
    if (resource === undefined) this.#resources.delete(id)
    else {
      this.#resources.set(resource.id, resource)
      this.#index(resource, true)
    }
    for (const listener of this.#listeners) listener(resource?.id ?? id, before, resource)
  }

  dependentsOf(id: string): ReadonlySet<GraphResource> {
    return this.#byOwner.get(id)
  }

  referrersOf({ id }: Pick<GraphResource, 'id'>): ReadonlySet<GraphResource> {
    return this.#byTarget.get(id)
  }

  eventsOf(id: string): ReadonlySet<GraphResource> {
    return this.#eventsByObject.get(id)
  }

  ofKind(kind: Kind): ReadonlySet<GraphResource> {
    return this.#byKind.get(kind.key)
  }

  *select(namespace: string, selector: LabelSelector): Generator<GraphResource> {
    let candidates = this.#byPodLabel.get(namespace)
    for (const { key, operator, values } of selector) {
      if (operator !== 'in' || values.length !== 1) continue
      const narrower = this.#byPodLabel.get(`${namespace}|${key}=${values[0]}`)
      if (narrower.size < candidates.size) candidates = narrower
    }
    for (const resource of candidates) if (matchesLabels(selector, resource.podLabels ?? {})) yield resource
  }

  #index(resource: GraphResource, isPresent: boolean): void {
    const { kind, owners, links, namespace, podLabels } = resource
    for (const { id } of owners)
      (kind === eventKind ? this.#eventsByObject : this.#byOwner).update(id, resource, isPresent)
    if (kind === eventKind) return
    this.#byKind.update(kind.key, resource, isPresent)
    for (const { id, selector, relation } of links)
      if (selector === null && relation !== 'runs on') this.#byTarget.update(id, resource, isPresent)
    // Skip old ReplicaSets and finished Jobs, whose templates will not produce Pods.
    if (
      podLabels !== null &&
      !resource.isFinished &&
      (kind === podKind || owners.length === 0 || !/^(ReplicaSet|Job)$/.test(kind.kind))
    ) {
      this.#byPodLabel.update(namespace, resource, isPresent)
      for (const key in podLabels)
        this.#byPodLabel.update(`${namespace}|${key}=${podLabels[key]}`, resource, isPresent)
    }
  }
}
