import { kindInfo, kindOf, labelMapSelectorAt, selectorAt } from '#shared/kinds/index.ts'
import { type KubeObject, printLabelSelector } from '#shared/kube/index.ts'

/** An object that has usage metrics. */
export interface UsageScope {
  readonly type: 'pod' | 'workload' | 'node' | 'namespace'
  /** Selects a workload's Pods. Empty for other types. */
  readonly labelSelector: string
}

/** Returns null if the object has no usage metrics. */
export function getUsageScope(object: KubeObject): UsageScope | null {
  const { group, kind } = kindOf(object)
  if (group === '' && kind === 'Pod') return { type: 'pod', labelSelector: '' }
  if (group === '' && kind === 'Node') return { type: 'node', labelSelector: '' }
  if (group === '' && kind === 'Namespace') return { type: 'namespace', labelSelector: '' }
  const hasMapSelector = group === '' && kind === 'ReplicationController'
  if (kindInfo({ group, kind }).podTemplate === undefined) return null
  const selector = hasMapSelector
    ? labelMapSelectorAt(object, 'spec', 'selector')
    : selectorAt(object, 'spec', 'selector')
  // An empty selector would match every Pod in the namespace.
  if (selector === null || selector.length === 0) return null
  return { type: 'workload', labelSelector: printLabelSelector(selector) }
}
