import { selectorAt } from '#shared/kinds/index.ts'
import { type KubeObject, printLabelSelector } from '#shared/kube/index.ts'

/** Formats a workload's `spec.selector` as a `labelSelector` query parameter. */
export function formatWorkloadSelector(workload: KubeObject): string {
  return printLabelSelector(selectorAt(workload, 'spec', 'selector') ?? [])
}
