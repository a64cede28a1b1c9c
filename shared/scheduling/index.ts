/** The hard constraints of kube-scheduler's default profile. Source: kubernetes, pkg/scheduler/framework/plugins. */

export { cordonTaint, findNode } from './findNode.ts'
export {
  isEvictedByTaint,
  matchesNodeAffinity,
  requiredField,
  selectNodeByName,
  tolerates,
  toleratesNode,
} from './nodeRules.ts'
export { hasWideAntiAffinity } from './topology.ts'
export type { SchedulingState } from './types.ts'
