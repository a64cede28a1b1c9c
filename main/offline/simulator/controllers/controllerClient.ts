import { createHash } from 'node:crypto'
import type { Clock } from '#shared/async/index.ts'
import { at, fieldsOf, isEqual, type KubeObject, type OwnerReference } from '#shared/kube/index.ts'
import { applyDeletion, formatTimestamp, isDeletionComplete } from '../lifecycle/deletion.ts'
import type { SnapshotStore, StoredResource } from '../store/index.ts'

export interface ControllerOptions {
  readonly store: SnapshotStore
  readonly clock: Clock
}

const core = (resource: string): StoredResource => ({ group: '', resource })
const apps = (resource: string): StoredResource => ({ group: 'apps', resource })

export const resourceTypes = {
  pods: core('pods'),
  nodes: core('nodes'),
  events: core('events'),
  services: core('services'),
  endpointSlices: { group: 'discovery.k8s.io', resource: 'endpointslices' },
  namespaces: core('namespaces'),
  claims: core('persistentvolumeclaims'),
  volumes: core('persistentvolumes'),
  serviceAccounts: core('serviceaccounts'),
  configMaps: core('configmaps'),
  deployments: apps('deployments'),
  replicaSets: apps('replicasets'),
  statefulSets: apps('statefulsets'),
  daemonSets: apps('daemonsets'),
  revisions: apps('controllerrevisions'),
  jobs: { group: 'batch', resource: 'jobs' },
  pdbs: { group: 'policy', resource: 'poddisruptionbudgets' },
  crds: { group: 'apiextensions.k8s.io', resource: 'customresourcedefinitions' },
} as const

const nameSuffixAlphabet = 'bcdfghjklmnpqrstvwxz2456789'
/** Generated names and UIDs are deterministic. */
const hashSeed = 1

/** Reads and writes the store for the simulated controllers. These writes bypass admission. */
export class ControllerClient {
  readonly store: SnapshotStore
  readonly #clock: Clock
  #createdCount = 0

  constructor({ store, clock }: ControllerOptions) {
    this.store = store
    this.#clock = clock
  }

  /** Milliseconds since the epoch. */
  get now(): number {
    return this.#clock.now()
  }

  get timestamp(): string {
    return formatTimestamp(this.now)
  }

  /** Returns the latest version of an object, or null if it was deleted or replaced. */
  getLatest(resource: StoredResource, { metadata }: KubeObject): KubeObject | null {
    const latest = this.store.get(resource, metadata.namespace ?? '', metadata.name)
    return latest?.metadata.uid === metadata.uid ? latest : null
  }

  /** Lists the objects that `owner` controls, sorted by name. */
  listControlled(resource: StoredResource, owner: KubeObject): readonly KubeObject[] {
    return this.store
      .list(resource, owner.metadata.namespace)
      .filter(item => controllerOf(item)?.uid === owner.metadata.uid)
  }

  create(resource: StoredResource, object: KubeObject): KubeObject {
    const { namespace = '', name } = object.metadata
    const uid = this.#generateUid(resource.resource, namespace, name)
    const metadata = { ...object.metadata, uid, creationTimestamp: this.timestamp }
    return this.store.put(resource, { ...object, metadata })
  }

  /** Writes an object if it changed, or removes it if its deletion is complete. */
  update(resource: StoredResource, object: KubeObject): void {
    const { namespace = '', name } = object.metadata
    const before = this.store.get(resource, namespace, name)
    if (before === null || isSameObject(before, object)) return
    if (isDeletionComplete(object as never, resource)) this.store.remove(resource, namespace, name)
    else this.store.put(resource, object)
  }

  /** Merges fields into the status. Undefined values remove the field. */
  setStatus(resource: StoredResource, object: KubeObject, fields: object): void {
    const status = Object.fromEntries(
      Object.entries({ ...fieldsOf(object.status), ...fields }).filter(([, value]) => value !== undefined),
    )
    this.update(resource, { ...object, status })
  }

  /** Merges fields into the spec and increments the generation if it changed. */
  setSpec(resource: StoredResource, object: KubeObject, fields: object): KubeObject {
    const spec = { ...fieldsOf(object.spec), ...fields }
    if (isEqual(spec as never, object.spec as never)) return object
    const generation = (object.metadata.generation ?? 0) + 1
    return this.store.put(resource, { ...object, metadata: { ...object.metadata, generation }, spec })
  }

  delete(resource: StoredResource, object: KubeObject, options: object = {}): void {
    const deletion = applyDeletion(object as never, resource, options as never, this.now)
    if (deletion.isRemoved) this.store.remove(resource, object.metadata.namespace ?? '', object.metadata.name)
    else this.update(resource, deletion.object as never)
  }

  /** Returns an unused name that starts with `prefix`. */
  generateName(
    resource: StoredResource,
    namespace: string,
    prefix: string,
    ...hashInputs: readonly string[]
  ): string {
    for (let attempt = 0; ; attempt++) {
      const name = prefix + this.hashSuffix(5, ...hashInputs, String(attempt))
      if (this.store.get(resource, namespace, name) === null) return name
    }
  }

  hashSuffix(length: number, ...hashInputs: readonly string[]): string {
    const hash = createHash('sha256')
      .update([hashSeed, ...hashInputs].join('|'))
      .digest()
    return [...hash.subarray(0, length)]
      .map(byte => nameSuffixAlphabet[byte % nameSuffixAlphabet.length])
      .join('')
  }

  #generateUid(...hashInputs: readonly string[]): string {
    const hex = createHash('sha256')
      .update([hashSeed, ++this.#createdCount, ...hashInputs].join('|'))
      .digest('hex')
    return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-a${hex.slice(17, 20)}-${hex.slice(20, 32)}`
  }

  recordEvent(object: KubeObject, reason: string, message: string, component: string, type = 'Normal'): void {
    const { namespace = 'default', name, uid } = object.metadata
    const now = this.timestamp
    this.create(resourceTypes.events, {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: {
        namespace,
        name: `${name}.${this.hashSuffix(16, uid ?? '', reason, String(this.#createdCount))}`,
      },
      involvedObject: {
        ...{ kind: object.kind, apiVersion: object.apiVersion, name, uid },
        ...(object.metadata.namespace === undefined ? {} : { namespace }),
      },
      ...{ reason, message, type, count: 1, firstTimestamp: now, lastTimestamp: now, eventTime: null },
      ...{ source: { component }, reportingComponent: component, reportingInstance: '' },
    })
  }
}

export function controllerOf({ metadata }: KubeObject): OwnerReference | undefined {
  return metadata.ownerReferences?.find(item => item.controller === true)
}

export function newControllerRef(
  owner: KubeObject,
): OwnerReference & { readonly blockOwnerDeletion: boolean } {
  const { apiVersion, kind, metadata } = owner
  const { name, uid = '' } = metadata
  return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true }
}

export const isTerminating = ({ metadata }: KubeObject): boolean => metadata.deletionTimestamp !== undefined

export const isPodFinished = (pod: KubeObject): boolean =>
  ['Succeeded', 'Failed'].includes(String(at(pod, 'status', 'phase')))

/** Returns a numeric spec field, or `fallback` if it is unset. */
export function getSpecNumber(object: KubeObject, field: string, fallback: number): number {
  const value = at(object, 'spec', field)
  return typeof value === 'number' ? value : fallback
}

/** Caps the Pods per workload, because users can request any replica count. */
export const maxPodsPerWorkload = 500

function isSameObject(a: KubeObject, b: KubeObject): boolean {
  const jsonRoundTrip = (item: KubeObject): never => JSON.parse(JSON.stringify(item)) as never
  return isEqual(jsonRoundTrip(a), jsonRoundTrip(b))
}

export interface ResourceObject {
  readonly resource: StoredResource
  readonly object: KubeObject
}
