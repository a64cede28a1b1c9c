/** Which application an object belongs to, and which objects Argo CD and Flux manage. */

import { at, isSet, type KubeObject, listAt, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { getFluxDependencies, getFluxSource } from './deliveries.ts'
import type { Application } from './graphTypes.ts'
import { namespaceOf, type Reference, referenceByName } from './lookup.ts'

const fluxSources = {
  'helm.toolkit.fluxcd.io': 'Flux HelmRelease',
  'kustomize.toolkit.fluxcd.io': 'Flux Kustomization',
} as const
const fluxLabelKeys = Object.entries(fluxSources).map(([group, source]) => ({
  source,
  name: `${group}/name`,
  namespace: `${group}/namespace`,
}))
const applicationLabels = [
  'app.kubernetes.io/instance',
  'app.kubernetes.io/part-of',
  'app.kubernetes.io/name',
  'app',
  'k8s-app',
]

/** The ID of an application's group on the resource map. */
export function applicationGroupId({ source, namespace, name }: Application): string {
  return `${source}|${namespace}|${name}`
}

/** Uses only the object's own metadata. The resource map assigns owned objects to their owner's group. */
export function detectApplication(object: KubeObject): Application | null {
  const { name, labels, annotations } = object.metadata
  const namespace = namespaceOf(object)
  const { group } = parseApiVersion(String(object.apiVersion))
  const getLabel = (key: string): string => textAt(labels, key)
  if (group === 'argoproj.io' && object.kind === 'Application')
    return { source: 'Argo CD', name, namespace: '' }
  if (group === 'helm.toolkit.fluxcd.io' || group === 'kustomize.toolkit.fluxcd.io')
    return { source: fluxSources[group], name, namespace }
  const flux = fluxLabelKeys.find(keys => getLabel(keys.name) !== '')
  if (flux !== undefined)
    return {
      source: flux.source,
      name: getLabel(flux.name),
      namespace: getLabel(flux.namespace) || namespace,
    }
  // Applications outside Argo CD's namespace are tracked as `namespace_name`.
  const argoAppName = getArgoAppName(object)
  if (argoAppName !== '')
    return { source: 'Argo CD', name: argoAppName.slice(argoAppName.indexOf('_') + 1), namespace: '' }
  const release =
    getLabel('owner') === 'helm' ? getLabel('name') : textAt(annotations, 'meta.helm.sh/release-name')
  if (release !== '')
    return {
      source: 'Helm release',
      name: release,
      namespace: textAt(annotations, 'meta.helm.sh/release-namespace') || namespace,
    }
  const key = applicationLabels.find(key => getLabel(key) !== '')
  if (key !== undefined) return { source: 'Labels', name: getLabel(key), namespace }
  return textAt(annotations, 'helm.sh/hook') === '' ? null : { source: 'Helm hook', name, namespace }
}

/** The Argo CD Application that tracks an object, or an empty string. */
export function getArgoAppName(object: KubeObject): string {
  const trackingId = textAt(object, 'metadata', 'annotations', 'argocd.argoproj.io/tracking-id')
  // Ignore a tracking ID that refers to a different object, since the annotation was copied.
  const matchesObject =
    trackingId.includes(`/${object.kind}:`) && trackingId.endsWith(`/${object.metadata.name}`)
  return matchesObject
    ? (trackingId.split(':')[0] ?? '')
    : textAt(object, 'metadata', 'labels', 'argocd.argoproj.io/instance')
}

/** Whether a delivery deploys to another cluster. */
export function isRemoteDelivery(object: KubeObject): boolean {
  const destination = at(object, 'spec', 'destination')
  if (!isSet(destination)) return isSet(object, 'spec', 'kubeConfig')
  return (
    textAt(destination, 'name') !== 'in-cluster' &&
    !textAt(destination, 'server').startsWith('https://kubernetes.default.svc')
  )
}

/** The resources of an in-cluster Application. They are optional because Argo CD reports missing ones. */
export function argoReferences(application: KubeObject): readonly Reference[] {
  return (isRemoteDelivery(application) ? [] : listAt(application, 'status', 'resources')).flatMap(
    resource => {
      const kind = { group: textAt(resource, 'group'), kind: textAt(resource, 'kind') }
      return referenceByName('manages', kind, textAt(resource, 'namespace'), textAt(resource, 'name'), true)
    },
  )
}

/** The sources of a Flux object, then its dependencies, and its inventory unless it deploys to another cluster. */
export function fluxReferences(object: KubeObject): readonly Reference[] {
  const source = getFluxSource(object)
  const sourceGroup = 'source.toolkit.fluxcd.io'
  const ownKind = { group: parseApiVersion(String(object.apiVersion)).group, kind: object.kind }
  const [chartNamespace = '', chartName = ''] = textAt(object, 'status', 'helmChart').split('/')
  const entries = isRemoteDelivery(object) ? [] : listAt(object, 'status', 'inventory', 'entries')
  return [
    ...(source
      ? referenceByName(
          'uses source',
          { group: sourceGroup, kind: source.kind },
          source.namespace,
          source.name,
        )
      : []),
    // helm-controller creates this HelmChart again if it is missing.
    ...referenceByName(
      'uses source',
      { group: sourceGroup, kind: 'HelmChart' },
      chartNamespace,
      chartName,
      true,
    ),
    ...getFluxDependencies(object)
      .filter(({ kind }) => kind === object.kind)
      .flatMap(({ namespace, name }) => referenceByName('depends on', ownKind, namespace, name)),
    ...entries.flatMap(entry => {
      const [, namespace = '', name = '', group = '', kind = ''] =
        /^([^_]*)_(.+)_([^_]*)_([^_]+)$/.exec(textAt(entry, 'id')) ?? []
      return referenceByName('manages', { group, kind }, namespace, name.replaceAll('__', ':'), true)
    }),
  ]
}
