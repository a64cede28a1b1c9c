import type { KubeObject } from '#shared/kube/index.ts'
import type { GroupKind, Reference } from './lookup.ts'

/** The sidebar's groups of built-in kinds, in order. */
export const navGroups = ['Workloads', 'Networking', 'Config', 'Storage', 'RBAC', 'Cluster', 'More'] as const
export type NavGroup = (typeof navGroups)[number]

/**
 * Operations that only some kinds support. Support for scale, labels, annotations and delete is read from API
 * discovery instead.
 */
export type KindOperation =
  | 'restart'
  | 'pause'
  | 'resume'
  | 'rollBack'
  | 'containers'
  | 'evict'
  | 'resize'
  | 'bind'
  | 'cordon'
  | 'uncordon'
  | 'drain'
  | 'retireVersion'
  | 'taints'
  | 'keys'
  | 'token'
  | 'suspend'
  | 'unsuspend'
  | 'trigger'
  | 'reconcile'
  | 'retry'
  | 'refresh'
  | 'sync'
  | 'approve'
  | 'deny'

/** Actions that connect to the containers behind an object. */
export type StreamActionId = 'logs' | 'shell' | 'attach' | 'debug' | 'forward' | 'files'

export type HealthState = 'healthy' | 'progressing' | 'degraded' | 'suspended' | 'unknown'

export interface Health {
  /** Null if there is nothing to report, as for a ConfigMap or a Deployment that is scaled to zero. */
  readonly state: HealthState | null
  /** For example `CrashLoopBackOff`. Empty if `ready` explains the state. */
  readonly reason: string
  /** For example `2/3`. Empty where a count does not apply. */
  readonly ready: string
  /** The object's own explanation, usually a condition message. Truncated. Absent for healthy objects. */
  readonly message?: string
  /** When the state began, in milliseconds since the epoch. Absent if the object does not report it. */
  readonly since?: number
}

/** The text of a Table cell by lowercase column name. Empty if there is no such column. */
export type CellGetter = (column: string) => string

export type ActionId = KindOperation | StreamActionId

/** What Gatehouse knows about a kind beyond discovery. Every field is optional. */
export interface KindEntry {
  /** Defaults to More for built-in API groups. Custom resources are listed by API group. */
  readonly navGroup?: NavGroup
  /** Custom resources default to the general rules in `healthGeneral.ts`. */
  readonly health?: (object: KubeObject) => Health
  /**
   * Computes the same state as `health`, but from Table cells. Set it for kinds with many objects, because
   * lists otherwise request the full object for each row.
   */
  readonly rowHealth?: (cell: CellGetter, finalPhase?: string) => Health
  /** Condition types that should be True (positive) or False (negative), if their names do not show it. */
  readonly conditions?: { readonly positive?: readonly string[]; readonly negative?: readonly string[] }
  /** The template for a new object, without `apiVersion`, `kind` and `metadata`. See `starters.ts`. */
  readonly starterYaml?: string
  /** The Overview's label for objects that have no health state. */
  readonly idleLabel?: string
  /** The kind that stores earlier Pod templates, for History and Roll back. */
  readonly revisionKind?: GroupKind
  /** Pod specs can reference this kind, so `usedBy` includes every workload kind. */
  readonly isUsedByPods?: boolean
  /**
   * The path to the Pod template, or an empty path for a Pod. Workload kinds that set it appear in the
   * Overview, Network and map views.
   */
  readonly podTemplate?: readonly string[]
  /** The objects that this one references or selects, in addition to those in its Pod template. */
  readonly references?: (object: KubeObject) => readonly Reference[]
  /** The kinds that can reference or select this one. The resource map searches them for referrers. */
  readonly usedBy?: readonly GroupKind[]
  /** A pattern for what its controller appends to Pod names. Prometheus queries use it to find deleted Pods. */
  readonly podNameSuffix?: string
  /** Supported field selectors beyond name and namespace, with the values to suggest. */
  readonly fieldSelectors?: Readonly<Record<string, readonly string[]>>
  /** The kinds that its controller creates. Without it, a custom resource can own any kind. */
  readonly owns?: readonly GroupKind[]
  /** The supported operations, in menu order. */
  readonly operations?: readonly KindOperation[]
  readonly streamActions?: readonly StreamActionId[]
  /** The actions that do not apply to a list row in its current state. */
  readonly unavailableActions?: (cell: CellGetter, health: Health | undefined) => readonly ActionId[]
  /** Lowercase names of Table columns that contain ages although their type is not `date`. */
  readonly ageColumns?: readonly string[]
  /**
   * The duration in the `age` column keeps increasing only while `column` equals `value`, as for a running
   * Job.
   */
  readonly liveAgeWhile?: { readonly age: string; readonly column: string; readonly value: string }
}

export interface KindInfo extends KindEntry, GroupKind {
  /** Position within the navigation group. Kinds without an entry come last. */
  readonly navOrder: number
}
