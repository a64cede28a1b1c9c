import { getInstallRank } from '#main/features/writes/text/order.ts'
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
  return [...Map.groupBy(objects, ({ object }) => rankOf(object))]
    .sort(([a], [b]) => a - b)
    .flatMap(([, group]) => group)
}
