import { getOrCreate } from '#shared/async/index.ts'
import { type KubeObject, type LabelSelector, parseApiVersion, textAt } from '#shared/kube/index.ts'
import type { Overlay } from '#shared/overlay/index.ts'
import { ResourceGraph } from './graph.ts'
import {
  type GraphResource,
  idOf,
  internKind,
  type Kind,
  type KindLookup,
  toGraphResource,
} from './graphResource.ts'
import { IndexedGraph } from './indexedGraph.ts'

/** Stands for the name that the API server derives from `generateName`. */
export function toPlaceholderName({ metadata }: KubeObject, index: number): string {
  return `${textAt(metadata, 'generateName')}${String(index).padStart(5, 'x')}`
}

/** A graph with planned changes. It indexes only the changed objects, and reads the others from `base`. */
export class OverlayGraph extends ResourceGraph {
  readonly #base: ResourceGraph
  readonly #planned = new IndexedGraph()
  readonly #changedIds = new Set<string>()
  readonly #byKind = new Map<string, ReadonlySet<GraphResource>>()

  constructor(base: ResourceGraph, { changes }: Overlay, apis: KindLookup) {
    super()
    this.#base = base
    for (const { before, after } of changes) {
      const object = after ?? before
      const info = object && apis.findKind(parseApiVersion(object.apiVersion).group, object.kind)
      // The API server rejects an object whose kind is not served.
      if (!object || !info) continue
      const { namespace = '' } = object.metadata
      const name = object.metadata.name || toPlaceholderName(object, this.#changedIds.size)
      const id = idOf(internKind(info), namespace, name)
      const resource =
        after && toGraphResource(apis, info, { ...after, metadata: { ...after.metadata, name } })
      this.#changedIds.add(id)
      this.#planned.set(id, resource ?? undefined)
    }
  }

  override isPlanned(id: string): boolean {
    return this.#changedIds.has(id) || this.#base.isPlanned(id)
  }

  get(id: string): GraphResource | undefined {
    return (this.#changedIds.has(id) ? this.#planned : this.#base).get(id)
  }

  all(): Iterable<GraphResource> {
    return this.#merge(graph => graph.all())
  }

  ofKind(kind: Kind): ReadonlySet<GraphResource> {
    return getOrCreate(this.#byKind, kind.key, () => new Set(this.#merge(graph => graph.ofKind(kind))))
  }

  dependentsOf(id: string): ReadonlySet<GraphResource> {
    return new Set(this.#merge(graph => graph.dependentsOf(id)))
  }

  referrersOf(target: Pick<GraphResource, 'id'>): ReadonlySet<GraphResource> {
    return new Set(this.#merge(graph => graph.referrersOf(target)))
  }

  eventsOf(id: string): ReadonlySet<GraphResource> {
    return new Set(this.#merge(graph => graph.eventsOf(id)))
  }

  select(namespace: string, selector: LabelSelector): Generator<GraphResource> {
    return this.#merge(graph => graph.select(namespace, selector))
  }

  *#merge(query: (graph: ResourceGraph) => Iterable<GraphResource>): Generator<GraphResource> {
    for (const resource of query(this.#base)) if (!this.#changedIds.has(resource.id)) yield resource
    yield* query(this.#planned)
  }
}
