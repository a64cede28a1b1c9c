import { getInstallRank, isInstalledLast } from '#main/features/writes/text/order.ts'
import type { RenderedObject } from '#main/offline/repository/index.ts'
import { constraintGroup } from '#shared/kinds/index.ts'
import { at, type KubeObject, textAt } from '#shared/kube/index.ts'

const ruleKinds = /^(?:\w+AdmissionPolicy(?:Binding)?|LimitRange|ResourceQuota)$/

/**
 * Controllers apply a repository again and again, so its policies meet all of its objects, whichever came first.
 * They are therefore checked early, after their parameters.
 */
export function sortForChecks(objects: readonly RenderedObject[]): readonly RenderedObject[] {
  const bindings = objects.filter(({ object }) => object.kind.endsWith('AdmissionPolicyBinding'))
  const parameterKinds = new Set(objects.map(({ object }) => textAt(object, 'spec', 'paramKind', 'kind')))
  const parameterNames = new Set(bindings.map(({ object }) => textAt(object, 'spec', 'paramRef', 'name')))
  const hasSelector = bindings.some(({ object }) => at(object, 'spec', 'paramRef', 'selector'))
  const rankOf = (object: KubeObject): number => {
    const { apiVersion, kind, metadata } = object
    if (['Namespace', 'CustomResourceDefinition', 'ConstraintTemplate'].includes(kind)) return -3
    if (parameterKinds.has(kind) && (hasSelector || parameterNames.has(metadata.name))) return -2
    const isRule =
      ruleKinds.test(kind) || apiVersion.includes('kyverno.io/') || apiVersion.startsWith(constraintGroup)
    return isRule ? -1 : getInstallRank(object)
  }
  const ranked = objects.map(item => {
    const rank = rankOf(item.object)
    const { namespace = '' } = item.object.metadata
    // The objects of one namespace share the data that their checks load, so they stay together.
    const stage = rank < 0 ? rank : Number(isInstalledLast(item.object))
    return { item, stage, namespace, rank }
  })
  return ranked
    .sort((a, b) => a.stage - b.stage || a.namespace.localeCompare(b.namespace) || a.rank - b.rank)
    .map(({ item }) => item)
}
