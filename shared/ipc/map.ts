import type { AppErrorBody } from '#shared/errors/index.ts'
import type {
  Application,
  Cause,
  EdgeType,
  Evidence,
  Failure,
  Health,
  HealthState,
  LinkedObject,
} from '#shared/kinds/index.ts'
import { maxNameLengths, type ObjectRef } from '#shared/kube/index.ts'
import { stateStream } from './define.ts'
import { contextId, noParams, objectRef, z } from './schemas.ts'

/** A workload summary on a namespace or cluster map. */
export interface WorkloadCard {
  readonly isExpanded: boolean
  readonly podCount: number
  /** The Services that select the Pods. */
  readonly services: readonly LinkedObject[]
  /** The number of objects that expanding the card adds. */
  readonly hiddenCount: number
}

export interface MapNode {
  /** Unique within its group, and stable across updates. */
  readonly id: string
  /**
   * A `stack` represents several similar objects, such as replicas. A `missing` object is referenced but does
   * not exist. An `unknown` object is referenced but could not be read.
   */
  readonly type: 'object' | 'stack' | 'missing' | 'unknown'
  /** For example `Deployment`, or `Configuration` for a stack of ConfigMaps, Secrets and ServiceAccounts. */
  readonly kind: string
  /** The object's name, or a summary such as `3 Pods`. */
  readonly title: string
  /** For example `revision 8`, `3 endpoints` or a host name. Often empty. */
  readonly detail: string
  /** Null for stacks and for a selector that matches nothing. */
  readonly object: LinkedObject | null
  /** The number of objects that the node represents. */
  readonly count: number
  /** The object's own health, the same as in lists. */
  readonly health: Health
  /** The worst health among the objects that this object owns or depends on. */
  readonly descendantHealth: HealthState | null
  readonly cause: Cause | null
  /** If the node belongs to an expanded stack, the ID of that stack. Use it to collapse the stack again. */
  readonly stack: string | null
  /** True for the object that the map was opened for. */
  readonly isFocused: boolean
  /** Matches the `find` option. */
  readonly isMatch: boolean
  readonly card?: WorkloadCard
  /** The sync state of a delivery, or `OutOfSync` for an object that differs from its source. */
  readonly sync?: string
}

/** Points from an object to one that it owns or uses. Edges can form cycles. */
export interface MapEdge {
  readonly from: string
  readonly to: string
  readonly type: EdgeType
  /** A verb phrase such as `mounts`. */
  readonly label: string
}

export interface ApplicationMember {
  readonly object: LinkedObject
  readonly state: HealthState | null
  /** The ID of the problem that explains the state. */
  readonly causeId: string | undefined
}

export interface ApplicationSummary {
  /** The Flux or Argo CD object, if it lists the objects that it manages. */
  readonly deployer: ObjectRef | null
  /** A version or a short commit. Empty if unknown. */
  readonly version: string
  /** When the newest workload, ReplicaSet or Helm revision was created. 0 if unknown. */
  readonly deployedAt: number
  /** The worst first. Can be fewer than `workloadCount`. */
  readonly workloads: readonly ApplicationMember[]
  /** Objects of any kind that have the group's unhealthy state, one for each cause. */
  readonly unhealthy: readonly ApplicationMember[]
  readonly workloadCount: number
}

export interface MapGroup {
  readonly id: string
  readonly title: string
  /** Null for a namespace, for ungrouped objects and for the only group of an object map. */
  readonly application: Application | null
  readonly namespace: string
  readonly count: number
  /** The worst health in the group. */
  readonly state: HealthState | null
  readonly isExpanded: boolean
  /** Empty while collapsed. */
  readonly nodes: readonly MapNode[]
  readonly edges: readonly MapEdge[]
  /** The number of objects that are not drawn because the group is too large. */
  readonly omitted: number
  /** Set with the option `summarize`. */
  readonly summary?: ApplicationSummary
}

/** How much of the cluster a result covers. */
export interface LoadStatus {
  /** False while objects are still loading. Nothing may be shown as healthy until then. */
  readonly complete: boolean
  /** Kinds that could not be read, or could be read only in some namespaces. */
  readonly unreadable: readonly {
    readonly kind: string
    readonly error: AppErrorBody
    /** Set if only one named object is unreadable. */
    readonly object?: string
    /** The namespaces in which the kind was read completely. */
    readonly readIn?: readonly string[]
  }[]
  /** When the connection was lost, in milliseconds since the epoch. Null while connected. */
  readonly staleSince: number | null
}

export interface ResourceMap extends LoadStatus {
  /** Sorted by health, worst first. An object map has one group, which is always expanded. */
  readonly groups: readonly MapGroup[]
  readonly omittedGroups: number
  readonly objectCount: number
  /** Messages about the data, such as an ownership cycle. */
  readonly notices: readonly string[]
}

/** All objects that fail for one reason. */
export interface ClusterProblem extends Cause {
  /** The top-level owners of the first few affected objects, such as the Deployment of a failing Pod. */
  readonly affected: readonly LinkedObject[]
  /** The total number of affected top-level owners, including those omitted from `affected`. */
  readonly affectedCount: number
  readonly podCount: number
  /**
   * The dependency chain that leads to the root cause, such as webhook configuration, Service, Deployment.
   */
  readonly chain: readonly LinkedObject[]
  /** Whether a malfunction makes API requests fail. False for a policy that denies as intended. */
  readonly blocksRequests: boolean
  /** `blocked` if requests or deliveries fail, `down` if something does not run or gets no traffic. */
  readonly harm?: 'blocked' | 'down' | 'atRisk'
  /** The affected namespaces. Null for all of them. */
  readonly namespaces: readonly string[] | null
  readonly evidence: readonly Evidence[]
  readonly suggestedFix: string
  /** The key of the related finding that suggests a fix. Empty if there is none. */
  readonly finding: string
}

/** The failures that one feature, such as admission, adds to the problem list. */
export interface FailureReport extends LoadStatus {
  readonly failures: readonly Failure[]
  /** The number of findings that have not caused a failure. */
  readonly riskCount?: number
}

/** A request that a controller is failing to make: creating a workload's Pod, or removing a finalizer. */
export interface StalledRequest {
  readonly type: 'pod' | 'finalizer'
  /** The cause is known, and the trace only adds detail. */
  readonly isOptional?: boolean
  readonly ref: ObjectRef
}

export interface StalledTrace {
  /** The predicted error if all webhooks allow the request, or an empty string. */
  readonly denial: string
  /** True if every check was evaluated and passes, provided that webhooks allow the request unchanged. */
  readonly isAllowed?: boolean
  /** The webhooks that are called, and the policies that change the object. */
  readonly matches: readonly {
    readonly kind: string
    readonly name: string
    readonly webhook: string
    /** The field names and values that a policy adds to the object. */
    readonly addedTerms?: readonly string[]
  }[]
}

export interface ClusterProblems extends LoadStatus {
  /** Sorted by severity and impact. Limited to 100, except for the CLI. */
  readonly problems: readonly ClusterProblem[]
  readonly total: number
  readonly riskCount: number
  /** True if a background stream is not watching workloads because the cluster is too large. */
  readonly isPaused: boolean
}

const mapScopeSchema = z.discriminatedUnion('type', [
  /** An empty namespace means the whole cluster. */
  z.strictObject({ type: z.literal('namespace'), namespace: z.string().max(maxNameLengths.namespace) }),
  /**
   * `isFlat` gives every object its own node and raises the node limit. `commonKindsOnly` saves requests by
   * searching only the kinds that a built-in object usually owns.
   */
  z.strictObject({
    type: z.literal('object'),
    ref: objectRef,
    isFlat: z.boolean().optional(),
    commonKindsOnly: z.boolean().optional(),
  }),
])
export type MapScope = z.infer<typeof mapScopeSchema>

const idsSchema = z.array(z.string().max(2048)).max(500)
const mapOptionsSchema = z.strictObject({
  groupBy: z.enum(['application', 'namespace']),
  /** IDs of groups, cards and stacks that the user opened or closed. Others follow the defaults. */
  expanded: idsSchema,
  collapsed: idsSchema,
  /**
   * Search text. Only groups whose name or members match are shown. The first few are expanded and their
   * matching nodes are marked.
   */
  find: z.string().max(256),
  problemsOnly: z.boolean(),
  /** Shows only this group, expanded. Empty for all groups. */
  group: z.string().max(2048),
  /** Summarizes the applications in these namespaces instead of drawing them. Empty means all namespaces. */
  summarize: z.strictObject({ namespaces: z.array(z.string().max(maxNameLengths.namespace)) }).optional(),
})
export type MapOptions = z.infer<typeof mapOptionsSchema>

export const map = {
  /** Send new options as stream updates, which keeps the loaded objects. */
  'graph.map': stateStream<ResourceMap>()(
    z.strictObject({ context: contextId, scope: mapScopeSchema, options: mapOptionsSchema }),
    mapOptionsSchema,
  ),
  'graph.problems': stateStream<ClusterProblems>()(
    z.strictObject({ context: contextId, isBackground: z.boolean(), listAll: z.boolean().optional() }),
    noParams,
  ),
}
