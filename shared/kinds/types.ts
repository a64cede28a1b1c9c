import type { KubeObject } from '../kube/index.ts'
import type { KindName, Lookup } from './lookup.ts'

/** The sidebar's groups of built-in kinds, in order. */
export const navGroups = ['Workloads', 'Networking', 'Config', 'Storage', 'RBAC', 'Cluster', 'More'] as const
export type NavGroup = (typeof navGroups)[number]

/** Operations that depend on the kind. Scale, labels, annotations and delete come from discovery. */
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
  | 'taints'
  | 'keys'
  | 'token'
  | 'suspend'
  | 'unsuspend'
  | 'trigger'
  | 'approve'
  | 'deny'

/** Actions that connect to the containers behind an object. */
export type StreamActionId = 'logs' | 'shell' | 'attach' | 'debug' | 'forward' | 'files'

/** What Gatehouse knows about a kind beyond discovery. Every field is optional. */
export interface KindEntry {
  /** Defaults to the lowercase English plural of the kind. */
  readonly resource?: string
  /** Defaults to More for built-in API groups. Custom resources are listed by API group. */
  readonly navGroup?: NavGroup
  /** Path to the Pod template. Empty for a Pod, which is its own template. */
  readonly podTemplate?: readonly string[]
  /** The objects that this one references or selects, in addition to those in its Pod template. */
  readonly references?: (object: KubeObject) => readonly Lookup[]
  /** The objects that reference or select this one. */
  readonly users?: (object: KubeObject) => readonly Lookup[]
  /** The kinds that its controller creates. */
  readonly owns?: readonly KindName[]
  /** In menu order. */
  readonly operations?: readonly KindOperation[]
  readonly streams?: readonly StreamActionId[]
}

export interface KindInfo extends KindEntry, KindName {
  /** Position within the navigation group. Kinds without an entry come last. */
  readonly navOrder: number
}
