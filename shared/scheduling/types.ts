import type { KubeObject, LabelSelector, Labels } from '#shared/kube/index.ts'

/** Pods are read on demand, and do not include those that have finished or are terminating. */
export interface SchedulingState {
  readonly nodes: ReadonlyMap<string, KubeObject>
  /** Results are cached by the identity of the list, so it must not be modified. */
  podsOnNode(name: string): readonly KubeObject[]
  /** An empty namespace means all namespaces. */
  selectPods(namespace: string, selector: LabelSelector): readonly KubeObject[]
  /** The Pods of a namespace for which `hasWideAntiAffinity` is true. */
  podsWithAntiAffinity(namespace: string): readonly KubeObject[]
  namespaceLabels(name: string): Labels
}

/** Returns the scheduler's reason for rejecting a node, or null. */
export type NodeFilter = (node: KubeObject) => string | null
