import type { FurtherKinds } from '#main/offline/simulator/catalog/inferred.ts'
import { PackedObject, SnapshotStore, type StoredResource } from '#main/offline/simulator/store/index.ts'
import { type KubeObject, parseExact } from '#shared/kube/index.ts'
import { asV1 } from './conversion.ts'
import { type DefinedKind, definedKind } from './definitions.ts'
import { compareAge, type Intake, type Taken, type TakenKind } from './intake.ts'
import type { BuiltInKinds } from './kinds.ts'
import { furtherKinds, type Placement, placementOf } from './placement.ts'

/** A loaded snapshot, ready to be served. */
export interface FinishedDump {
  readonly store: SnapshotStore
  readonly kinds: FurtherKinds
  /** `group/resource` of each kind that has objects or an empty List in the snapshot. */
  readonly held: ReadonlySet<string>
  /** Number of kinds with at least one object. */
  readonly kindCount: number
  readonly objects: number
  /** Number of placeholders added for namespaces that are referenced but not in the snapshot. */
  readonly addedNamespaces: number
}

const namespaces: StoredResource = { group: '', resource: 'namespaces' }

/** Moves the collected objects into a store, leaving the collector empty. */
export function finishDump(intake: Intake, builtIn: BuiltInKinds): FinishedDump {
  convertOldVersions(intake)
  const defined = definedKinds(intake)
  const placements = new Map<TakenKind, Placement>()
  for (const taken of intake.kinds.values()) placements.set(taken, placementOf(taken, builtIn, defined))
  const store = new SnapshotStore({ firstVersion: latestVersion(intake) })
  const named = new Set<string>()
  for (const [taken, placement] of placements) {
    settle(taken, placement, intake)
    for (const { namespace } of taken.objects.values()) if (namespace !== '') named.add(namespace)
  }
  for (const [taken, { stored }] of placements) fill(store, stored, taken, placements)
  const addedNamespaces = addNamespaces(store, named, intake)
  const filled = [...intake.kinds.values()].filter(({ objects }) => objects.size > 0)
  const kindCount = new Set(filled.map(({ group, kind }) => `${group}/${kind}`)).size
  const held = new Set([...placements.values()].map(heldAs))
  const { objects } = intake
  intake.kinds.clear()
  return { store, kinds: furtherKinds(placements), held, kindCount, objects, addedNamespaces }
}

/** Returns `group/resource` as shown in discovery, which can differ from the storage key. */
function heldAs({ stored, inferred }: Placement): string {
  const { group, resource } = inferred ?? stored
  return `${group}/${resource}`
}

/** Adds v1 copies of older CRDs and admission configurations, because the views expect v1. */
function convertOldVersions(intake: Intake): void {
  for (const { group, version, kind, objects } of [...intake.kinds.values()]) {
    if (version === 'v1' || (group !== 'admissionregistration.k8s.io' && group !== 'apiextensions.k8s.io'))
      continue
    const key = `${group}/v1/${kind}`
    const target = intake.kinds.get(key) ?? { group, version: 'v1', kind, objects: new Map(), plural: '' }
    for (const [name, taken] of objects) {
      const converted = target.objects.has(name) ? null : asV1(group, version, objectOf(taken))
      if (converted !== null) target.objects.set(name, intake.packed(converted, taken))
    }
    if (target.objects.size > 0) intake.kinds.set(key, target)
  }
}

function definedKinds(intake: Intake): ReadonlyMap<string, DefinedKind> {
  const defined = new Map<string, DefinedKind>()
  const definitions = intake.kinds.get('apiextensions.k8s.io/v1/CustomResourceDefinition')
  for (const taken of definitions?.objects.values() ?? []) {
    const kind = definedKind(objectOf(taken))
    if (kind !== null) defined.set(`${kind.group}/${kind.kind}`, kind)
  }
  return defined
}

function objectOf({ bytes }: Taken): KubeObject {
  return parseExact(bytes.toString('utf8')) as KubeObject
}

/** Adds or removes namespaces to match the kind's scope, which is known only after all CRDs are read. */
function settle({ objects, kind }: TakenKind, { namespaced }: Placement, intake: Intake): void {
  for (const [key, taken] of [...objects]) {
    if ((taken.namespace !== '') === namespaced) continue
    objects.delete(key)
    const object = objectOf(taken)
    const { namespace: _namespace, ...metadata } = object.metadata
    const moved = { ...object, metadata: namespaced ? { ...metadata, namespace: 'default' } : metadata }
    intake.merge(objects, intake.packed(moved, taken), kind)
  }
}

function fill(
  store: SnapshotStore,
  stored: StoredResource,
  { objects }: TakenKind,
  placements: ReadonlyMap<TakenKind, Placement>,
): void {
  // If an object appears in several versions of the same CRD, keep the newest copy.
  const others = [...placements]
    .filter(
      ([taken, other]) =>
        taken.objects !== objects &&
        other.stored.group === stored.group &&
        other.stored.resource === stored.resource,
    )
    .map(([taken]) => taken)
  for (const taken of objects.values()) {
    const key = `${taken.namespace}/${taken.name}`
    if (others.every(other => !isOlder(taken, other.objects.get(key))))
      store.loadPacked(stored, new PackedObject(key, taken.bytes))
  }
}

function isOlder(taken: Taken, other: Taken | undefined): boolean {
  return other !== undefined && compareAge(taken, other) < 0
}

function latestVersion(intake: Intake): number {
  let latest = 1
  for (const { objects } of intake.kinds.values())
    for (const { resourceVersion } of objects.values()) if (resourceVersion > latest) latest = resourceVersion
  return latest
}

/** Adds placeholders for missing namespaces so that they can be selected in the UI. */
function addNamespaces(store: SnapshotStore, named: ReadonlySet<string>, intake: Intake): number {
  let added = 0
  for (const name of named) {
    if (store.get(namespaces, '', name) !== null) continue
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
    store.loadPacked(
      namespaces,
      new PackedObject(`/${name}`, intake.packed(object, { file: '', line: 0 }).bytes),
    )
    added++
  }
  return added
}
