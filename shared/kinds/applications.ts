/** Which application an object belongs to, and which objects Argo CD and Flux manage. */
import { at, isSet, type KubeObject, listAt, parseApiVersion, textAt } from '#shared/kube/index.ts'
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

/** The resources of an in-cluster Application. They are optional because Argo CD reports missing ones. */
export function argoReferences(application: KubeObject): readonly Reference[] {
  const destination = at(application, 'spec', 'destination')
  const isLocal =
    textAt(destination, 'name') === 'in-cluster' ||
    textAt(destination, 'server').startsWith('https://kubernetes.default.svc')
  return (isLocal ? listAt(application, 'status', 'resources') : []).flatMap(resource => {
    const kind = { group: textAt(resource, 'group'), kind: textAt(resource, 'kind') }
    return referenceByName('manages', kind, textAt(resource, 'namespace'), textAt(resource, 'name'), true)
  })
}

/** The source of a Kustomization or HelmRelease, and its inventory unless it deploys to another cluster. */
export function fluxReferences(object: KubeObject): readonly Reference[] {
  const source =
    at(object, 'spec', 'sourceRef') ??
    at(object, 'spec', 'chartRef') ??
    at(object, 'spec', 'chart', 'spec', 'sourceRef')
  const sourceKind = { group: 'source.toolkit.fluxcd.io', kind: textAt(source, 'kind') }
  const entries = isSet(object, 'spec', 'kubeConfig') ? [] : listAt(object, 'status', 'inventory', 'entries')
  return [
    ...referenceByName(
      'uses source',
      sourceKind,
      textAt(source, 'namespace') || namespaceOf(object),
      textAt(source, 'name'),
    ),
    ...entries.flatMap(entry => {
      const [, namespace = '', name = '', group = '', kind = ''] =
        /^([^_]*)_(.+)_([^_]*)_([^_]+)$/.exec(textAt(entry, 'id')) ?? []
      return referenceByName('manages', { group, kind }, namespace, name.replaceAll('__', ':'), true)
    }),
  ]
}
