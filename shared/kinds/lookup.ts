import {
  at,
  isMapping,
  type KubeObject,
  type LabelSelector,
  printLabelSelector,
  stringMapAt,
  toLabelSelector,
} from '#shared/kube/index.ts'
import type { EdgeType } from './graphTypes.ts'

/** Identifies a kind without a version. Lookups use the server's preferred version. */
export interface GroupKind {
  readonly group: string
  readonly kind: string
}

/** Maps each relation label to the edge type used to draw it. */
export const edgeTypes = {
  owns: 'owns',
  manages: 'owns',
  selects: 'selects',
  'routes to': 'routes',
  'attached to': 'routes',
  calls: 'routes',
  'converted by': 'routes',
  'served by': 'routes',
  mounts: 'mounts',
  'bound to': 'mounts',
  reads: 'configures',
  'pulls images with': 'configures',
  'uses TLS Secret': 'configures',
  'uses parameters': 'configures',
  scales: 'scales',
  'runs as': 'runsAs',
  'runs on': 'uses',
  'uses class': 'uses',
  'uses source': 'uses',
  'depends on': 'uses',
  claims: 'uses',
  binds: 'uses',
  'exempts from': 'uses',
  grants: 'uses',
  'grants to': 'uses',
  'blocked by': 'blockedBy',
} as const satisfies Record<string, EdgeType>
export type Relation = keyof typeof edgeTypes

/** A reference to one object by name, or to several by selector. The objects may not exist. */
export interface Reference {
  readonly relation: Relation
  readonly kind: GroupKind
  /** Empty for a cluster-scoped kind, or for any namespace. */
  readonly namespace: string
  /** Empty if there is a selector. */
  readonly name: string
  readonly selector: LabelSelector | null
  /** True if the referring object works without the target. */
  readonly isOptional: boolean
  /** True if a running container does not see changes, as with environment variables and subPath mounts. */
  readonly isReadAtStart?: boolean
  /** The keys of a ConfigMap or Secret that are used. Absent if all are. */
  readonly keys?: readonly string[]
  /** The keys that are mounted with `subPath`. The kubelet mounts an empty directory for a missing one. */
  readonly subPathKeys?: readonly string[]
}

export const kinds = {
  configMap: { group: '', kind: 'ConfigMap' },
  endpointSlice: { group: 'discovery.k8s.io', kind: 'EndpointSlice' },
  event: { group: '', kind: 'Event' },
  namespace: { group: '', kind: 'Namespace' },
  node: { group: '', kind: 'Node' },
  pod: { group: '', kind: 'Pod' },
  resourceClaim: { group: 'resource.k8s.io', kind: 'ResourceClaim' },
  secret: { group: '', kind: 'Secret' },
  service: { group: '', kind: 'Service' },
  serviceAccount: { group: '', kind: 'ServiceAccount' },
  storageClass: { group: 'storage.k8s.io', kind: 'StorageClass' },
  volume: { group: '', kind: 'PersistentVolume' },
  volumeClaim: { group: '', kind: 'PersistentVolumeClaim' },
} as const satisfies Record<string, GroupKind>

/** The kinds of one API group. */
export function kindsIn(group: string, ...names: readonly string[]): readonly GroupKind[] {
  return names.map(kind => ({ group, kind }))
}

/** Returns an empty array if the name or kind is empty. */
export function referenceByName(
  relation: Relation,
  kind: GroupKind,
  namespace: string,
  name: string,
  isOptional = false,
): readonly Reference[] {
  return name === '' || kind.kind === ''
    ? []
    : [{ relation, kind, namespace, name, selector: null, isOptional }]
}

/** Returns an empty array if the selector is null. */
export function referenceToPods(
  object: KubeObject,
  selector: LabelSelector | null,
  isOptional = true,
): readonly Reference[] {
  const namespace = namespaceOf(object)
  return selector === null
    ? []
    : [{ relation: 'selects', kind: kinds.pod, namespace, name: '', selector, isOptional }]
}

/** Reads a Service-style label map as a selector. Returns null (no matches) if absent or empty. */
export function labelMapSelectorAt(object: unknown, ...path: readonly string[]): LabelSelector | null {
  const labels = stringMapAt(object, ...path)
  if (labels === null || Object.keys(labels).length === 0) return null
  return Object.entries(labels).map(([key, value]) => ({ key, operator: 'in', values: [value] }))
}

/** Returns null if the selector is absent or invalid. An empty selector matches everything. */
export function selectorAt(object: unknown, ...path: readonly string[]): LabelSelector | null {
  const value = at(object, ...path)
  if (!isMapping(value)) return null
  const { matchLabels, matchExpressions } = value
  const parsed = toLabelSelector({
    ...(isMapping(matchLabels) ? { matchLabels: stringMapAt(matchLabels) ?? {} } : {}),
    ...(Array.isArray(matchExpressions)
      ? { matchExpressions: matchExpressions.filter(isMapping) as never }
      : {}),
  })
  return parsed.ok ? parsed.selector : null
}

export function namespaceOf(object: KubeObject): string {
  return object.metadata.namespace ?? ''
}

/** `spec.selector` as a query, or null if it has none. Services and ReplicationControllers use a plain map. */
export function podSelectorQuery(object: KubeObject): string | null {
  const value = at(object, 'spec', 'selector')
  const isLabelMap = ['matchLabels', 'matchExpressions'].every(field => at(value, field) === undefined)
  const selector = (isLabelMap ? labelMapSelectorAt : selectorAt)(value)
  return (selector && printLabelSelector(selector)) || null
}
