/** Reads the objects that tell Flux and Argo CD what to deploy. */

import type { KubeObject } from '#shared/kube/index.ts'
import { at, type Fields, fieldsOf, isMapping, listAt, parseApiVersion, textAt } from '#shared/kube/index.ts'

export type DeliveryKind = 'Kustomization' | 'HelmRelease' | 'Application'

export const deliveryGroups: Readonly<Record<DeliveryKind, string>> = {
  Kustomization: 'kustomize.toolkit.fluxcd.io',
  HelmRelease: 'helm.toolkit.fluxcd.io',
  Application: 'argoproj.io',
}

/** A reference in a Flux object, with its namespace filled in. */
export interface FluxReference {
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

export function deliveryKindOf(object: unknown): DeliveryKind | null {
  const kind = textAt(object, 'kind')
  if (kind !== 'Kustomization' && kind !== 'HelmRelease' && kind !== 'Application') return null
  return parseApiVersion(textAt(object, 'apiVersion')).group === deliveryGroups[kind] ? kind : null
}

function toFluxReference(object: unknown, reference: unknown): FluxReference {
  return {
    kind: textAt(reference, 'kind') || textAt(object, 'kind'),
    namespace: textAt(reference, 'namespace') || textAt(object, 'metadata', 'namespace'),
    name: textAt(reference, 'name'),
  }
}

/** The source of a Kustomization, HelmRelease or HelmChart. */
export function getFluxSource(object: unknown): FluxReference | null {
  const spec = at(object, 'spec')
  const reference = at(spec, 'sourceRef') ?? at(spec, 'chartRef') ?? at(spec, 'chart', 'spec', 'sourceRef')
  return isMapping(reference) ? toFluxReference(object, reference) : null
}

export function getFluxDependencies(object: unknown): readonly FluxReference[] {
  return listAt(object, 'spec', 'dependsOn').map(reference => toFluxReference(object, reference))
}

/** Argo CD ignores `source` if there are `sources`. */
export function getArgoSources(application: unknown): readonly Fields[] {
  const sources = listAt(application, 'spec', 'sources')
  return (sources.length > 0 ? sources : [at(application, 'spec', 'source')]).filter(isMapping)
}

/** An Application's `syncPolicy.automated`, or null if it syncs only on request. */
export function getAutomatedSync(application: unknown): Fields | null {
  const automated = at(application, 'spec', 'syncPolicy', 'automated')
  return isMapping(automated) && automated.enabled !== false ? fieldsOf(automated) : null
}

/** Kinds whose controllers deploy objects that Gatehouse does not derive. */
const generatorKinds = [
  'argoproj.io/ApplicationSet',
  'fluxcd.controlplane.io/ResourceSet',
  'helm.cattle.io/HelmChart',
]

export const deploysObjects = (object: KubeObject): boolean =>
  deliveryKindOf(object) !== null ||
  generatorKinds.includes(`${object.apiVersion.split('/')[0]}/${object.kind}`)
