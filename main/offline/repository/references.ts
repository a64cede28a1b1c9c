import {
  deliveryKindOf,
  type FluxReference,
  getFluxDependencies,
  getFluxSource,
} from '#shared/kinds/index.ts'
import { isSet, textAt, toManifestRef } from '#shared/kube/index.ts'
import { formatResultObject } from '#shared/printing/results.ts'
import { listDataReferences } from './delivery.ts'
import type { RenderedObject, Rendering } from './types.ts'

export interface MissingReference {
  readonly from: RenderedObject
  readonly field: string
  readonly to: FluxReference
  /** Another delivery of the base needs the same object, so it was probably created outside the repository. */
  readonly isUsedByBase?: boolean
}

/** The references of deliveries that only the head does not resolve. The cluster may still have the objects. */
export function findNewMissingReferences(base: Rendering, head: Rendering): readonly MissingReference[] {
  const before = Map.groupBy(listMissing(base), ({ to }) => formatResultObject(to))
  return listMissing(head).flatMap(reference => {
    const users = before.get(formatResultObject(reference.to)) ?? []
    return users.some(({ from }) => labelOf(from) === labelOf(reference.from))
      ? []
      : { ...reference, isUsedByBase: users.length > 0 }
  })
}

/** Deleting a Namespace or CRD deletes its objects too. Returns the first that the head still has, for each. */
export function findDeletedContainers(
  deleted: readonly RenderedObject[],
  head: Rendering,
): readonly MissingReference[] {
  return deleted.flatMap(
    ({
      object: {
        kind,
        metadata: { name },
        spec,
      },
    }) => {
      if (kind !== 'Namespace' && kind !== 'CustomResourceDefinition') return []
      const from = head.objects.find(({ object }) =>
        kind === 'Namespace'
          ? object.metadata.namespace === name
          : object.kind === textAt(spec, 'names', 'kind') &&
            object.apiVersion.startsWith(`${textAt(spec, 'group')}/`),
      )
      return from === undefined
        ? []
        : {
            from,
            field: kind === 'Namespace' ? 'metadata.namespace' : 'kind',
            to: { kind, namespace: '', name },
          }
    },
  )
}

/** For example `Deployment shop/web`. */
export const labelOf = ({ object }: Pick<RenderedObject, 'object'>): string =>
  formatResultObject(toManifestRef(object))

function listMissing({ objects }: Rendering): readonly MissingReference[] {
  const defined = new Set(objects.map(labelOf))
  return objects
    .filter(({ object }) => deliveryKindOf(object) !== null)
    .flatMap(listReferences)
    .filter(
      ({ to }) =>
        !defined.has(formatResultObject(to)) &&
        !formatResultObject(to).includes('${') &&
        !isCreatedByFlux(to),
    )
}

const isCreatedByFlux = ({ kind, namespace, name }: FluxReference): boolean =>
  kind === 'ExternalArtifact' || (name === 'flux-system' && namespace === name)

function listReferences(from: RenderedObject): readonly MissingReference[] {
  const { object } = from
  const source = getFluxSource(object)
  const sourceField =
    ['sourceRef', 'chartRef'].find(field => isSet(object, 'spec', field)) ?? 'chart.spec.sourceRef'
  const dataField = object.kind === 'HelmRelease' ? 'spec.valuesFrom' : 'spec.postBuild.substituteFrom'
  const account = {
    kind: 'ServiceAccount',
    namespace: object.metadata.namespace ?? '',
    name: textAt(object, 'spec', 'serviceAccountName'),
  }
  const project = { ...account, kind: 'AppProject', name: textAt(object, 'spec', 'project') }
  return [
    ...(['', 'default'].includes(project.name) ? [] : [{ from, field: 'spec.project', to: project }]),
    ...(source === null ? [] : [{ from, field: `spec.${sourceField}.name`, to: source }]),
    ...(account.name === '' ? [] : [{ from, field: 'spec.serviceAccountName', to: account }]),
    ...getFluxDependencies(object).map((to, index) => ({ from, field: `spec.dependsOn[${index}].name`, to })),
    ...listDataReferences(object).flatMap((to, index) =>
      to.isOptional ? [] : { from, field: `${dataField}[${index}].name`, to },
    ),
  ]
}
