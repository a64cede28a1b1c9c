import type { BuiltInKinds } from '#main/offline/simulator/catalog/builtInKinds.ts'
import type { ExtraKinds } from '#main/offline/simulator/catalog/inferred.ts'
import { PackedObject, SnapshotStore, type StoredResource } from '#main/offline/simulator/store/index.ts'
import { type KubeObject, kindError, parseJsonExact, textAt } from '#shared/kube/index.ts'
import { convertToV1 } from './conversion.ts'
import { type CrdKind, parseCrdKind } from './crdKind.ts'
import { getExtraKinds, type KindMapping, resolveKindMapping } from './kindMapping.ts'
import {
  type CollectedObject,
  compareRecency,
  type KindBucket,
  type ObjectCollector,
} from './objectCollector.ts'

/** A loaded snapshot, ready to be served. */
export interface LoadedSnapshot {
  readonly store: SnapshotStore
  readonly extraKinds: ExtraKinds
  /** `group/resource` of each kind that has objects or an empty List in the snapshot. */
  readonly includedKinds: ReadonlySet<string>
  /** Number of kinds with at least one object. */
  readonly kindCount: number
  readonly objectCount: number
  /** Number of placeholders added for namespaces that are referenced but not in the snapshot. */
  readonly addedNamespaces: number
}

const namespaceResource: StoredResource = { group: '', resource: 'namespaces' }

/** Moves the collected objects into a store, leaving the collector empty. */
export function finalizeSnapshot(collector: ObjectCollector, builtIn: BuiltInKinds): LoadedSnapshot {
  convertOldVersions(collector)
  const crdKinds = collectCrdKinds(collector)
  rejectMiscasedKinds(collector, crdKinds)
  const mappings = new Map<KindBucket, KindMapping>()
  for (const bucket of collector.kinds.values())
    mappings.set(bucket, resolveKindMapping(bucket, builtIn, crdKinds))
  const store = new SnapshotStore({ firstVersion: maxResourceVersion(collector) })
  const referencedNamespaces = new Set<string>()
  for (const [bucket, mapping] of mappings) {
    normalizeNamespaces(bucket, mapping, collector)
    for (const { namespace } of bucket.objects.values())
      if (namespace !== '') referencedNamespaces.add(namespace)
  }
  for (const [bucket, { storageResource }] of mappings) loadObjects(store, storageResource, bucket, mappings)
  const addedNamespaces = addMissingNamespaces(store, referencedNamespaces, collector)
  const nonEmptyBuckets = [...collector.kinds.values()].filter(({ objects }) => objects.size > 0)
  const kindCount = new Set(nonEmptyBuckets.map(({ group, kind }) => `${group}/${kind}`)).size
  const includedKinds = new Set([...mappings.values()].map(discoveryKey))
  const { objectCount } = collector
  collector.kinds.clear()
  const extraKinds = getExtraKinds(mappings)
  return { store, extraKinds, includedKinds, kindCount, objectCount, addedNamespaces }
}

/** Returns `group/resource` as shown in discovery, which can differ from the storage key. */
function discoveryKey({ storageResource, inferred }: KindMapping): string {
  const { group, resource } = inferred ?? storageResource
  return `${group}/${resource}`
}

/** Adds v1 copies of older CRDs and admission configurations, because the views expect v1. */
function convertOldVersions(collector: ObjectCollector): void {
  for (const { group, version, kind, objects } of [...collector.kinds.values()]) {
    if (version === 'v1' || (group !== 'admissionregistration.k8s.io' && group !== 'apiextensions.k8s.io'))
      continue
    const key = `${group}/v1/${kind}`
    const target = collector.kinds.get(key) ?? { group, version: 'v1', kind, objects: new Map(), plural: '' }
    for (const [name, entry] of objects) {
      const converted = target.objects.has(name) ? null : convertToV1(group, version, parseObject(entry))
      if (converted !== null) target.objects.set(name, collector.serialize(converted, entry))
    }
    if (target.objects.size > 0) collector.kinds.set(key, target)
  }
}

function collectCrdKinds(collector: ObjectCollector): ReadonlyMap<string, CrdKind> {
  const crdKinds = new Map<string, CrdKind>()
  const crds = collector.kinds.get('apiextensions.k8s.io/v1/CustomResourceDefinition')
  for (const entry of crds?.objects.values() ?? []) {
    const kind = parseCrdKind(parseObject(entry))
    if (kind !== null) crdKinds.set(`${kind.group}/${kind.kind}`, kind)
  }
  return crdKinds
}

/** The kinds that CRDs and ConstraintTemplates define are known only after all files are read. */
function rejectMiscasedKinds(collector: ObjectCollector, crdKinds: ReadonlyMap<string, CrdKind>): void {
  const buckets = [...collector.kinds.values()]
  const constraintKinds = buckets
    .filter(({ kind }) => kind === 'ConstraintTemplate')
    .flatMap(({ objects }) => [...objects.values()].map(parseObject))
    .map(template => ({
      group: 'constraints.gatekeeper.sh',
      kind: textAt(template, 'spec', 'crd', 'spec', 'names', 'kind'),
    }))
  const keyOf = ({ group, kind }: Pick<CrdKind, 'group' | 'kind'>): string => `${group}/${kind.toLowerCase()}`
  const definitions = Map.groupBy([...crdKinds.values(), ...constraintKinds], keyOf)
  for (const bucket of buckets) {
    const spellings = definitions.get(keyOf(bucket))?.map(({ kind }) => kind) ?? [bucket.kind]
    const error = spellings.includes(bucket.kind) ? undefined : kindError(bucket.kind, spellings[0])
    if (error !== undefined) collector.rejectKind(bucket, error)
  }
}

function parseObject({ bytes }: CollectedObject): KubeObject {
  return parseJsonExact(bytes.toString('utf8')) as KubeObject
}

/** Adds or removes namespaces to match the kind's scope, which is known only after all CRDs are read. */
function normalizeNamespaces(
  { objects, kind }: KindBucket,
  { namespaced }: KindMapping,
  collector: ObjectCollector,
): void {
  for (const [key, entry] of [...objects]) {
    if ((entry.namespace !== '') === namespaced) continue
    objects.delete(key)
    const object = parseObject(entry)
    const { namespace: _namespace, ...metadata } = object.metadata
    const normalized = { ...object, metadata: namespaced ? { ...metadata, namespace: 'default' } : metadata }
    collector.merge(objects, collector.serialize(normalized, entry), kind)
  }
}

function loadObjects(
  store: SnapshotStore,
  resource: StoredResource,
  { objects }: KindBucket,
  mappings: ReadonlyMap<KindBucket, KindMapping>,
): void {
  // If an object appears in several versions of the same CRD, keep the newest copy.
  const otherVersions = [...mappings]
    .filter(
      ([bucket, other]) =>
        bucket.objects !== objects &&
        other.storageResource.group === resource.group &&
        other.storageResource.resource === resource.resource,
    )
    .map(([bucket]) => bucket)
  for (const entry of objects.values()) {
    const key = `${entry.namespace}/${entry.name}`
    if (otherVersions.every(other => !isOlder(entry, other.objects.get(key))))
      store.loadPacked(resource, new PackedObject(key, entry.bytes))
  }
}

function isOlder(entry: CollectedObject, other: CollectedObject | undefined): boolean {
  return other !== undefined && compareRecency(entry, other) < 0
}

function maxResourceVersion(collector: ObjectCollector): number {
  let latest = 1
  for (const { objects } of collector.kinds.values())
    for (const { resourceVersion } of objects.values()) if (resourceVersion > latest) latest = resourceVersion
  return latest
}

/** Adds placeholders for missing namespaces so that they can be selected in the UI. Returns their count. */
function addMissingNamespaces(
  store: SnapshotStore,
  referencedNamespaces: ReadonlySet<string>,
  collector: ObjectCollector,
): number {
  let addedCount = 0
  for (const name of referencedNamespaces) {
    if (store.get(namespaceResource, '', name) !== null) continue
    const object: KubeObject = {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: {
        name,
        uid: `named-${name}`,
        resourceVersion: '1',
        annotations: {
          'gatehouse/not-in-dump':
            'The snapshot has objects in this namespace, but not the Namespace object itself.',
        },
      },
      status: { phase: 'NotInDump' },
    }
    const { bytes } = collector.serialize(object, { file: '', line: 0 })
    store.loadPacked(namespaceResource, new PackedObject(`/${name}`, bytes))
    addedCount++
  }
  return addedCount
}
