import { type GraphResource, type IndexedGraph, ResourceIndex } from '#main/cluster/model/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import { mayHaveProblem } from './rules/requiredLinks.ts'

/** Tracks the objects that may have a problem, so that a diagnosis does not revisit the whole cluster. */
export class Candidates {
  readonly #resources = new Set<GraphResource>()
  /** Objects marked as healthy, indexed by the ID of each object that they reference. */
  readonly #healthyByTarget = new ResourceIndex()
  readonly #targetIds = new Map<GraphResource, readonly string[]>()

  /** @param graph must still be empty */
  constructor(graph: IndexedGraph) {
    graph.onChange((id, before, after) => this.#update(id, before, after))
  }

  get resources(): ReadonlySet<GraphResource> {
    return this.#resources
  }

  /** Skips an object until it changes, or one of these targets is deleted or gets other labels or ports. */
  markHealthy(resource: GraphResource, targetIds: readonly string[]): void {
    this.#resources.delete(resource)
    this.#targetIds.set(resource, targetIds)
    for (const id of targetIds) this.#healthyByTarget.update(id, resource, true)
  }

  #update(id: string, before: GraphResource | undefined, after: GraphResource | undefined): void {
    if (before !== undefined) {
      this.#resources.delete(before)
      this.#forgetTargets(before)
    }
    if (after !== undefined && mayHaveProblem(after)) this.#resources.add(after)
    const isSameTarget =
      after !== undefined &&
      isEqual(before?.networkSpec, after.networkSpec) &&
      isEqual(before?.podLabels, after.podLabels)
    if (isSameTarget && !after.isFinished) return
    for (const dependent of this.#healthyByTarget.get(id)) {
      this.#forgetTargets(dependent)
      this.#resources.add(dependent)
    }
  }

  #forgetTargets(resource: GraphResource): void {
    for (const id of this.#targetIds.get(resource) ?? []) this.#healthyByTarget.update(id, resource, false)
    this.#targetIds.delete(resource)
  }
}
