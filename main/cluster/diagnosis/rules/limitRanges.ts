import { type ClusterModel, type GraphResource, internKind } from '#main/cluster/model/index.ts'
import { at, type FieldPath, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'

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
  const { resources } = model.list(internKind({ group: '', kind: 'LimitRange' }), namespace)
  if (resources.length < 2) return resources[0]
  return resources.find(resource => {
    const object = model.readObject(resource)
    return object !== undefined && findViolatedLimits(object, message).length > 0
  })
}
