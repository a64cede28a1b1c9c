import {
  type KubeObject,
  type LabelSelectorObject,
  matchesLabels,
  toLabelSelector,
} from '#shared/kube/index.ts'

/** A missing or invalid selector matches nothing. */
export function matchesSelector(selector: unknown, object: KubeObject): boolean {
  if (typeof selector !== 'object' || selector === null) return false
  const parsed = toLabelSelector(selector as LabelSelectorObject)
  return parsed.ok && matchesLabels(parsed.selector, object.metadata.labels)
}
