import { type ClusterModel, type GraphResource, internKind } from '#main/cluster/model/index.ts'
import { at, type FieldPath, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { createExplanation, type Explanation } from './causes.ts'

export const limitRangeKind = internKind({ group: '', kind: 'LimitRange' })

/** Source: kubernetes, plugin/pkg/admission/limitranger. */
const violationPattern =
  /(?:(min|max)imum (\S+) usage|([\w./-]+) max limit to request ratio) per (\w+) is (\S+?)[,.]\s/g

/** The fields of a LimitRange that an error of the API server quotes. */
export function findViolatedLimits(limitRange: KubeObject, message: string): readonly FieldPath[] {
  return [...message.matchAll(violationPattern)].flatMap(
    ([, bound = 'maxLimitRequestRatio', name, ratioName = '', type, value]) =>
      listAt(limitRange, 'spec', 'limits').flatMap((limit, index) =>
        at(limit, 'type') === type && textAt(limit, bound, name ?? ratioName) === value
          ? [['spec', 'limits', index, bound, name ?? ratioName]]
          : [],
      ),
  )
}

/** The error omits the LimitRange's name, so several are told apart by their bounds. */
export function findLimitRange(
  model: ClusterModel,
  namespace: string,
  message: string,
): GraphResource | undefined {
  const { resources } = model.list(limitRangeKind, namespace)
  if (resources.length < 2) return resources[0]
  return resources.find(resource => {
    const object = model.readObject(resource)
    return object !== undefined && findViolatedLimits(object, message).length > 0
  })
}

/** A LimitRange sets default limits before validation, which rejects a request that is higher. */
export function explainDefaultLimit(
  model: ClusterModel,
  namespace: string,
  detail: string,
  since: number,
): Explanation | null {
  const [, name, value] = /must be less than or equal to (\S+) limit of ([\w.]*\w)/.exec(detail) ?? []
  if (name === undefined) return null
  const limitRange = model
    .list(limitRangeKind, namespace)
    .resources.find(item =>
      listAt(model.readObject(item), 'spec', 'limits').some(
        limit => textAt(limit, 'default', name) === value,
      ),
    )
  if (limitRange === undefined) return null
  const title = `The default ${name} limit of LimitRange ${limitRange.name} is below the request of new Pods`
  return createExplanation('limitRange', limitRange, { title, detail, since })
}
