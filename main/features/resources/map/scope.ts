/** The kinds loaded for the namespace map and the problem list. */
import { isBuiltInGroup, kinds, kindsIn, podSelectorKinds, workloadKinds } from '#shared/kinds/index.ts'
import { type GraphResource, internKind, type Kind, podKind } from './graphResource.ts'
import type { ClusterReader } from './reader.ts'

const commonKinds = [
  ...workloadKinds,
  ...podSelectorKinds,
  ...kindsIn('', 'ConfigMap', 'Secret', 'ServiceAccount', 'PersistentVolumeClaim', 'ReplicationController'),
  { group: 'autoscaling', kind: 'HorizontalPodAutoscaler' },
  { group: 'networking.k8s.io', kind: 'Ingress' },
]
const clusterKinds = [kinds.node, kinds.volume, kinds.storageClass]

export const problemKinds: readonly Kind[] = [
  ...commonKinds.filter(({ kind }) => kind !== 'NetworkPolicy'),
  ...clusterKinds,
  kinds.event,
  kinds.namespace,
  { group: 'apiregistration.k8s.io', kind: 'APIService' },
].map(internKind)

export const mapKinds: readonly Kind[] = [
  ...commonKinds,
  ...clusterKinds,
  kinds.endpointSlice,
  ...kindsIn('rbac.authorization.k8s.io', 'Role', 'RoleBinding'),
].map(internKind)

/** Scanning for custom kinds takes a request for each kind and namespace. */
const maxScannedNamespaces = 5

/** Watches these kinds and the custom resources. An empty namespace means the whole cluster. */
export function watchScope(reader: ClusterReader, requiredKinds: readonly Kind[], namespace: string): void {
  const { api, loader } = reader
  reader.scope = { kinds: requiredKinds, namespace }
  for (const kind of requiredKinds)
    if (namespace === '' || api.findKind(kind.group, kind.kind)?.namespaced !== false)
      loader.require(kind, namespace)
  // Wait for the Pod watch, whose result shows whether the user has cluster-wide access.
  const readableNamespaces = namespace === '' ? loader.fallbackNamespaces(podKind) : []
  if (namespace === '' && !loader.hasResponded(podKind)) return
  if (readableNamespaces.length === 0) reader.requireCustomKinds(namespace)
  for (const name of readableNamespaces.slice(0, maxScannedNamespaces)) reader.requireCustomKinds(name)
}

const drawnKinds = new Set(mapKinds.filter(({ kind }) => kind !== 'EndpointSlice'))

/** Whether an object belongs on a namespace's map. Other objects are drawn only when referenced. */
export function isOnMap(resource: GraphResource, namespace: string): boolean {
  const { kind, name, labels } = resource
  if (namespace !== '' && resource.namespace !== namespace) return false
  if (!drawnKinds.has(kind)) return !isBuiltInGroup(kind.group)
  if (kind.key === '/ServiceAccount') return name !== 'default'
  // Hide Helm's release records and the root CA ConfigMap that every namespace has.
  if (kind.key !== '/ConfigMap' && kind.key !== '/Secret') return true
  return labels.owner !== 'helm' && name !== 'kube-root-ca.crt'
}
