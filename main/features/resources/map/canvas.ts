import { worstOf } from '#main/cluster/diagnosis/index.ts'
import { isProblem } from '#main/cluster/model/index.ts'
import type { MapEdge, MapNode, MapOptions } from '#shared/ipc/index.ts'
import { edgeTypes, type HealthState, type Relation } from '#shared/kinds/index.ts'
import { collapseIntoCards, type MapGraph } from './cards.ts'

type NodeFields = Pick<MapNode, 'id' | 'type' | 'kind' | 'title' | 'health'> & Partial<MapNode>

const maxEdgesPerNode = 3

/** Collects the nodes and edges to draw for one application or namespace, up to `maxNodes`. */
export class Canvas {
  readonly #maxNodes: number
  readonly #nodes = new Map<string, MapNode>()
  readonly #edges = new Map<string, MapEdge>()
  /** IDs of nodes with outdated failures, which do not affect the health of their ancestors. */
  readonly superseded = new Set<string>()
  /** IDs of the workload nodes, which are drawn as cards. */
  readonly workloads = new Set<string>()
  omittedCount = 0

  constructor(maxNodes: number) {
    this.#maxNodes = maxNodes
  }

  get remainingCapacity(): number {
    return this.#maxNodes - this.#nodes.size
  }

  /** Returns false if the node limit is reached. */
  add(fields: NodeFields): boolean {
    if (this.#nodes.has(fields.id)) return true
    if (this.remainingCapacity <= 0) {
      this.omittedCount += fields.count ?? 1
      return false
    }
    const defaults = {
      detail: '',
      object: null,
      count: 1,
      descendantHealth: null,
      cause: null,
      stack: null,
      isFocused: false, // True for the object that the map was opened for.
      isMatch: false,
    }
    this.#nodes.set(fields.id, { ...defaults, ...fields })
    return true
  }

  connect(from: string | undefined, to: string | undefined, relation: Relation): void {
    if (from === undefined || to === undefined || from === to) return
    if (this.#edges.size >= this.#maxNodes * maxEdgesPerNode) return
    const key = `${from}\n${to}`
    if (!this.#edges.has(key) && this.#nodes.has(from) && this.#nodes.has(to))
      this.#edges.set(key, { from, to, type: edgeTypes[relation], label: relation })
  }

  /** Computes the worst health below each node. With `problemsOnly`, keeps only the paths to problems. */
  finish({ problemsOnly, expanded }: MapOptions, maxVisible = this.#maxNodes): MapGraph {
    const edges = [...this.#edges.values()]
    const dependencies = edges.filter(edge => this.#isDependency(edge))
    const incoming = Map.groupBy(dependencies, edge => edge.to)
    const descendantStates = new Map<string, HealthState | null>()
    const propagate = (id: string, state: HealthState | null, origin: string): void => {
      for (const { from } of incoming.get(id) ?? []) {
        const previous = descendantStates.get(from) ?? null
        if (from === origin || worstOf(previous, state) === previous) continue
        descendantStates.set(from, state)
        propagate(from, state, origin)
      }
    }
    for (const { id, health } of this.#nodes.values())
      if (!this.superseded.has(id)) propagate(id, health.state, id)
    const nodes = [...this.#nodes.values()].map(node => ({
      ...node,
      descendantHealth: descendantStates.get(node.id) ?? null,
    }))
    const { workloads, superseded } = this
    const graph = collapseIntoCards({ nodes, edges }, { workloads, superseded, expanded: new Set(expanded) })
    const leadsToProblem = ({ isFocused, health, descendantHealth, cause }: MapNode): boolean =>
      isFocused || isProblem(health.state) || isProblem(descendantHealth) || cause !== null
    const visible = [
      ...graph.nodes.filter(leadsToProblem),
      ...(problemsOnly ? [] : graph.nodes.filter(node => !leadsToProblem(node))),
    ]
    for (const { count } of visible.splice(maxVisible)) this.omittedCount += count
    const visibleIds = new Set(visible.map(({ id }) => id))
    return {
      nodes: graph.nodes.filter(({ id }) => visibleIds.has(id)),
      edges: graph.edges.filter(({ from, to }) => visibleIds.has(from) && visibleIds.has(to)),
    }
  }

  /**
   * Whether a problem in the edge's target also affects its source. False for NetworkPolicies, HPAs and
   * RoleBindings.
   */
  #isDependency({ from, to, type, label }: MapEdge): boolean {
    if (this.#nodes.get(to)?.type === 'missing') return true
    if (type === 'selects') return this.#nodes.get(from)?.kind === 'Service'
    return type !== 'scales' && label !== 'grants to' && label !== 'exempts from'
  }
}
