import type { MapEdge, MapNode } from '../../shared/ipc/index.ts'
import { edgeTypes, type HealthState, type Relation } from '../../shared/kinds/index.ts'
import { worse } from './causes.ts'
import { isProblem } from './facts.ts'

type NodeFields = Pick<MapNode, 'id' | 'type' | 'kind' | 'title' | 'health'> & Partial<MapNode>

const maxEdgesPerNode = 3

/** The nodes and edges of one group, up to a limit. */
export class Canvas {
  readonly #maxNodes: number
  readonly #nodes = new Map<string, MapNode>()
  readonly #edges = new Map<string, MapEdge>()
  /** Nodes whose failure is history, and does not count toward the nodes above. */
  readonly superseded = new Set<string>()
  omitted = 0

  constructor(maxNodes: number) {
    this.#maxNodes = maxNodes
  }

  get room(): number {
    return this.#maxNodes - this.#nodes.size
  }

  /** False if the canvas is full. */
  add(fields: NodeFields): boolean {
    if (this.#nodes.has(fields.id)) return true
    if (this.room <= 0) {
      this.omitted += fields.count ?? 1
      return false
    }
    const defaults = {
      detail: '',
      object: null,
      count: 1,
      below: null,
      cause: null,
      stack: null,
      isSubject: false,
      isMatch: false,
    }
    this.#nodes.set(fields.id, { ...defaults, ...fields })
    return true
  }

  connect(from: string | undefined, to: string | undefined, relation: Relation): void {
    if (
      from === undefined ||
      to === undefined ||
      from === to ||
      this.#edges.size >= this.#maxNodes * maxEdgesPerNode
    )
      return
    const key = `${from}\n${to}`
    if (!this.#edges.has(key) && this.#nodes.has(from) && this.#nodes.has(to))
      this.#edges.set(key, { from, to, type: edgeTypes[relation], label: relation })
  }

  /** Computes the worst health below each node. With `problemsOnly`, keeps only the paths to problems. */
  finish(problemsOnly: boolean): { readonly nodes: readonly MapNode[]; readonly edges: readonly MapEdge[] } {
    const incoming = Map.groupBy(this.#edges.values(), edge => edge.to)
    const below = new Map<string, HealthState | null>()
    const raise = (id: string, state: HealthState | null, origin: string): void => {
      for (const { from } of incoming.get(id) ?? []) {
        const before = below.get(from) ?? null
        if (from === origin || worse(before, state) === before) continue
        below.set(from, state)
        raise(from, state, origin)
      }
    }
    for (const { id, health } of this.#nodes.values())
      if (!this.superseded.has(id)) raise(id, health.state, id)
    const nodes = [...this.#nodes.values()]
      .map(node => ({ ...node, below: below.get(node.id) ?? null }))
      .filter(
        node => !problemsOnly || node.isSubject || isProblem(node.health.state) || isProblem(node.below),
      )
    const kept = new Set(nodes.map(({ id }) => id))
    return {
      nodes,
      edges: [...this.#edges.values()].filter(({ from, to }) => kept.has(from) && kept.has(to)),
    }
  }
}
