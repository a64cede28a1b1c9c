/** The kinds loaded for the namespace map. */
import { commonKinds, type GraphResource, internKind, type Kind } from '#main/cluster/model/index.ts'
import { isBuiltInGroup, kinds, kindsIn } from '#shared/kinds/index.ts'

export const mapKinds: readonly Kind[] = [
  ...commonKinds,
  kinds.endpointSlice,
  ...kindsIn('rbac.authorization.k8s.io', 'Role', 'RoleBinding'),
].map(internKind)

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
