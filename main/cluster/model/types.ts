import type { Sources } from '#main/cluster/live/index.ts'
import type { ResourceGraph } from './graph.ts'
import type { GraphResource, Kind, KindLookup } from './graphResource.ts'

/** Only `known` proves that an object which is not in the graph does not exist. */
export type Availability = 'known' | 'loading' | 'unreadable' | 'notServed'

/** Selectors that narrow a watch on the API server. */
export interface WatchFilter {
  readonly labelSelector?: string
  readonly fieldSelector?: string
}

/** The kinds that are always loaded, along with the custom kinds. Other objects load on demand. */
export interface Scope {
  readonly kinds: readonly Kind[]
  /** Empty for the whole cluster. */
  readonly namespace: string
}

/** Says what is loaded, and records what is still needed. The owner of the model loads that afterward. */
export interface Requirements {
  require(kind: Kind, namespace: string, filter?: () => WatchFilter): Availability
  isLoaded(kind: Kind, namespace: string): boolean
  /** The kinds in which the object is known to own something. */
  findOwnedKinds(owner: GraphResource, reportErrors: boolean): readonly Kind[]
}

export interface ModelInputs {
  readonly apis: KindLookup
  readonly graph: ResourceGraph
  readonly sources: Sources
  readonly requirements: Requirements
  /** Null if everything loads on demand. */
  readonly scope: Scope | null
}
