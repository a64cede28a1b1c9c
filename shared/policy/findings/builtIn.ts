import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import { identityOf, itemsOf } from '#shared/kube/index.ts'
import type { FindingSources } from './checkInput.ts'

/** Returns a predicate for built-in resources. It also works if CRDs cannot be read. */
export function createBuiltInPredicate({
  crds,
}: FindingSources): (group: string, resource: string) => boolean {
  const crdNames = new Set(itemsOf(crds).map(crd => identityOf(crd).name))
  return (group, resource) => !isCustomGroup(group) && !crdNames.has(`${resource}.${group}`)
}
