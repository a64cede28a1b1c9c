import {
  type Fields,
  type KubeObject,
  type ManagedFieldsEntry,
  omitUndefined,
  timeAt,
} from '#shared/kube/index.ts'

/** The merge keys of associative lists. All other lists are atomic. */
const listKeys: Readonly<Record<string, readonly string[]>> = {
  conditions: ['type'],
  containers: ['name'],
  initContainers: ['name'],
  containerStatuses: ['name'],
  env: ['name'],
  imagePullSecrets: ['name'],
  matchConditions: ['name'],
  ownerReferences: ['uid'],
  podIPs: ['ip'],
  hostIPs: ['ip'],
  addresses: ['type'],
  validations: ['expression'],
  variables: ['name'],
  volumeMounts: ['mountPath'],
  volumes: ['name'],
  webhooks: ['name'],
}

/** Server-set metadata that has no field manager. */
const unmanagedMetadata = new Set([
  'name',
  'namespace',
  'uid',
  'creationTimestamp',
  'resourceVersion',
  'generation',
  'managedFields',
])

/** Builds the `fieldsV1` set that covers exactly `value`. */
function toFieldsV1(value: unknown, name = ''): object {
  if (Array.isArray(value)) return listToFieldsV1(value, name)
  if (typeof value !== 'object' || value === null) return {}
  const entries = Object.entries(value as Fields)
    .filter(([key, child]) => child !== undefined && !(name === 'metadata' && unmanagedMetadata.has(key)))
    .map(([key, child]) => [`f:${key}`, toFieldsV1(child, key)] as const)
  const isMap = name === 'labels' || name === 'annotations' || name === 'data'
  return Object.fromEntries(isMap ? [['.', {}] as const, ...entries] : entries)
}

function listToFieldsV1(items: readonly unknown[], name: string): object {
  if (name === 'finalizers')
    return Object.fromEntries([['.', {}], ...items.map(item => [`v:${JSON.stringify(item)}`, {}])])
  const first = items[0] as Fields | undefined
  const keys =
    name === 'ports'
      ? [first !== undefined && 'containerPort' in first ? 'containerPort' : 'port', 'protocol']
      : listKeys[name]
  if (keys === undefined || typeof first !== 'object') return {}
  return Object.fromEntries([
    ['.', {}],
    ...items.map(item => {
      const key = Object.fromEntries(keys.map(field => [field, (item as Fields)[field]]))
      return [`k:${JSON.stringify(key)}`, { '.': {}, ...toFieldsV1(item) }]
    }),
  ])
}

interface ManagerEntry {
  readonly manager: string
  readonly operation?: 'Apply' | 'Update'
  readonly subresource?: string
  /** Milliseconds since the epoch. */
  readonly time: number
  /** The fields that this manager set. */
  readonly fields: Fields
}

/** Returns a copy of the object with one managedFields entry per manager. */
export function withManagerEntries(object: KubeObject, entries: readonly ManagerEntry[]): KubeObject {
  const managedFields = entries.map(
    ({ manager, operation = 'Update', subresource, time, fields }): ManagedFieldsEntry => ({
      manager,
      operation,
      apiVersion: object.apiVersion,
      time: new Date(time).toISOString().replace(/\.\d+Z$/, 'Z'),
      fieldsType: 'FieldsV1',
      fieldsV1: toFieldsV1(fields),
      ...(subresource === undefined ? {} : { subresource }),
    }),
  )
  return { ...object, metadata: { ...object.metadata, managedFields } }
}

export interface ManagerOptions {
  /** Owns everything except the status. Defaults to Argo CD. */
  readonly manager?: string | undefined
  /** Epoch milliseconds. Defaults to the creation time. */
  readonly time?: number
  /** Owns the status. */
  readonly controller?: string
  readonly statusTime?: number
}

/** Adds typical managedFields. */
export function withDefaultManagers(object: KubeObject, options: ManagerOptions = {}): KubeObject {
  const created = timeAt(object, 'metadata', 'creationTimestamp')
  const { manager = 'argocd-controller', time = created, controller, statusTime = time } = options
  const { metadata, status, apiVersion: _apiVersion, kind: _kind, ...rest } = object
  const { labels, annotations, ownerReferences, finalizers } = metadata
  const managedMetadata = omitUndefined({ labels, annotations, ownerReferences, finalizers })
  const operation = manager === 'argocd-controller' ? ('Apply' as const) : ('Update' as const)
  const fields = Object.keys(managedMetadata).length === 0 ? rest : { metadata: managedMetadata, ...rest }
  return withManagerEntries(object, [
    { manager, operation, time, fields },
    ...(status === undefined || controller === undefined
      ? []
      : [{ manager: controller, subresource: 'status', time: statusTime, fields: { status } }]),
  ])
}
