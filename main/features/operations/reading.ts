import { selectorAt } from '#shared/kinds/index.ts'
import { type KubeObject, printLabelSelector } from '#shared/kube/index.ts'

/** `spec.selector` of a workload as a request has it. */
export function printedSelector(workload: KubeObject): string {
  return printLabelSelector(selectorAt(workload, 'spec', 'selector') ?? [])
}
