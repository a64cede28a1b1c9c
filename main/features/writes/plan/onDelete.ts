import { at, type KubeObject } from '#shared/kube/index.ts'
import type { Effect } from './consequences.ts'

/** Whether a change to the workload's Pod template leaves its running Pods in place. */
export function usesOnDelete(workload: KubeObject | null): boolean {
  return at(workload, 'spec', 'updateStrategy', 'type') === 'OnDelete'
}

export const onDeleteWarning: Effect = {
  severity: 'warning',
  text: 'The update strategy is OnDelete, so no Pod restarts. The Pods keep the old values until you delete them.',
}
