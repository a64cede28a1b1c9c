import { deliveryKindOf, getAutomatedSync, isDeliverySuspended, isFluxObject } from '#shared/kinds/index.ts'
import { at, type KubeObject, textAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'

/** A gap for each change that asks Flux or Argo CD to deploy. Its dry run covers only the request itself. */
export function describeRequestedDeployments(changes: readonly ObjectChange[]): readonly string[] {
  return changes.flatMap(({ before, after }) =>
    before && after && requestsDeployment(before, after)
      ? `What ${isFluxObject(after) ? 'Flux' : 'Argo CD'} deploys for ${after.kind} ${after.metadata.name} cannot be previewed, because the manifests are in its source.`
      : [],
  )
}

function requestsDeployment(before: KubeObject, after: KubeObject): boolean {
  const isFlux = isFluxObject(after)
  if (!isFlux && deliveryKindOf(after) !== 'Application') return false
  if (at(after, 'operation') && !at(before, 'operation')) return true
  if (isFlux ? isDeliverySuspended(after) : getAutomatedSync(after) === null) return false
  // The first automated sync also deploys or prunes whatever was left from earlier commits.
  const wasAutomated = getAutomatedSync(before)
  if (
    !isFlux &&
    (wasAutomated === null || (getAutomatedSync(after)?.prune === true && wasAutomated.prune !== true))
  )
    return true
  const key = isFlux ? 'reconcile.fluxcd.io/requestedAt' : 'argocd.argoproj.io/refresh'
  const request = textAt(after.metadata.annotations, key)
  return (
    isDeliverySuspended(before) || (request !== '' && request !== textAt(before.metadata.annotations, key))
  )
}
