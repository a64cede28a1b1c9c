/** The hard constraints of kube-scheduler's default profile. Source: kubernetes, pkg/scheduler/framework/plugins. */

export { cordonTaint, findNode } from './findNode.ts'
export { describeLabelMismatch, listUntoleratedTaints } from './mismatches.ts'
export {
  isEvictedByTaint,
  matchesNodeAffinity,
  matchesNodeSelector,
  requiredField,
  selectNodeByName,
  tolerates,
  toleratesNode,
} from './nodeRules.ts'
export { allocatableOf, requestOf } from './room.ts'
export { hasWideAntiAffinity } from './topology.ts'
export type { SchedulingState } from './types.ts'
export { listBindingMismatches } from './volumeBinding.ts'
