import {
  at,
  getListError,
  itemsOf,
  type KubeObject,
  type ObjectListState,
  parseApiVersion,
  textAt,
} from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'

export const beforeAndAfter = ({ before, after }: ObjectChange): readonly KubeObject[] =>
  [before ?? [], after ?? []].flat()

export function hasParamKind(policy: KubeObject, change: ObjectChange): boolean {
  const paramKind = at(policy, 'spec', 'paramKind')
  const paramGroup = parseApiVersion(textAt(paramKind, 'apiVersion')).group
  return beforeAndAfter(change).some(
    ({ apiVersion, kind }) =>
      kind === textAt(paramKind, 'kind') && parseApiVersion(apiVersion).group === paramGroup,
  )
}

/** Whether the changed object may be a parameter of the policy. True for selectors and unreadable bindings. */
export function usesParameter(
  policy: KubeObject,
  change: ObjectChange,
  bindingLists: ObjectListState[],
): boolean {
  if (!hasParamKind(policy, change)) return false
  if (bindingLists.some(result => getListError(result) !== null)) return true
  return bindingLists.flatMap(itemsOf).some(binding => {
    const paramRef = at(binding, 'spec', 'paramRef')
    if (paramRef == null || textAt(binding, 'spec', 'policyName') !== policy.metadata.name) return false
    return beforeAndAfter(change).some(({ metadata }) =>
      (['name', 'namespace'] as const).every(field =>
        ['', metadata[field]].includes(textAt(paramRef, field)),
      ),
    )
  })
}
