import type { BuiltInKinds } from '#main/offline/simulator/catalog/builtInKinds.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { deploysObjects, findKindCaseError } from '#shared/kinds/index.ts'
import {
  type Fields,
  fieldsOf,
  type GroupVersionKind,
  isMapping,
  type KubeObject,
  kindError,
  maxNameLengths,
  parseApiVersion,
  stringOf,
} from '#shared/kube/index.ts'
import { fillEmptyLabels } from '#shared/manifest/emptyLabels.ts'
import { isKustomizationFile, isKustomizeConfig } from '#shared/manifest/kustomization.ts'
import { listItems } from '#shared/manifest/lists.ts'
import { notAnObjectMessage } from '#shared/manifest/parse.ts'
import { Bundles } from './bundles.ts'
import { withInferredType } from './inferType.ts'
import type { LayoutFile } from './layouts.ts'
import { normalizeObject } from './normalizeObject.ts'
import type { PathHint } from './pathHint.ts'
import type { Problems } from './problems.ts'
import { SlabAllocator } from './slabs.ts'
import { findLatestTimestamp } from './times.ts'

export interface SourceLocation {
  readonly file: string
  /** 1-based, or 0 if unknown. */
  readonly line: number
  readonly hint: PathHint | null
  readonly layout: LayoutFile | null
}

/** A serialized object, with the fields needed to pick the newer of two duplicates. */
export interface CollectedObject {
  readonly bytes: Buffer
  readonly namespace: string
  readonly name: string
  readonly uid: string
  readonly resourceVersion: number
  readonly generation: number
  /** The latest creation or managedFields timestamp, unparsed. */
  readonly lastWriteTime: string
  readonly file: string
  readonly line: number
}

/** All objects of one kind in one version. */
export interface KindBucket extends GroupVersionKind {
  /** By namespace and name. */
  readonly objects: Map<string, CollectedObject>
  /** Plural inferred from a file path, or empty. */
  plural: string
}

const valuesFilePattern = /\bvalues\b[\w.-]*\.ya?ml$/

/** Thrown when the collected objects exceed the memory limit. */
export class SnapshotTooLargeError extends Error {}

/** Collects the objects from all files, keeping the newest of any duplicates. */
export class ObjectCollector {
  readonly kinds = new Map<string, KindBucket>()
  /** Files that contain Kustomize configuration instead of objects. */
  readonly kustomizations = new Set<string>()
  /** Files with a delivery or a SOPS object that was not exported from a cluster. */
  readonly sourceFiles = new Set<string>()
  readonly bundles: Bundles
  readonly #problems: Problems
  readonly #builtInKinds: BuiltInKinds
  readonly #maxBytes: number
  readonly #slabs = new SlabAllocator()
  #objectCount = 0
  #kubeletVersion = ''
  #latestTimestamp = 0

  constructor(problems: Problems, builtInKinds: BuiltInKinds, maxBytes: number) {
    this.#problems = problems
    this.#builtInKinds = builtInKinds
    this.#maxBytes = maxBytes
    this.bundles = new Bundles(builtInKinds)
  }

  get objectCount(): number {
    return this.#objectCount
  }

  /** The highest kubelet version of any Node, or empty. */
  get kubeletVersion(): string {
    return this.#kubeletVersion
  }

  /** The latest timestamp in any object, in milliseconds since the epoch, or 0. */
  get latestTimestamp(): number {
    return this.#latestTimestamp
  }

  /** Adds an object or a List. Anything else is reported as a problem. */
  addDocument(value: unknown, location: SourceLocation): void {
    if (value === null || value === undefined) return
    // A bundle's YAML files can have an array of objects.
    for (const document of location.layout !== null && Array.isArray(value) ? value : [value]) {
      const typed = isMapping(document) ? this.inferType(document, location) : document
      for (const { value: item } of listItems(fillEmptyLabels(typed))) {
        if (isMapping(item)) this.#addObject(item, location)
        else this.reportNonObject(location, notAnObjectMessage)
      }
      this.recordListKind(fieldsOf(typed))
    }
  }

  inferType(value: Fields, { layout }: SourceLocation): Fields {
    return withInferredType(value, layout?.type ?? null, this.#builtInKinds)
  }

  /** Unrelated content means that no object was lost, unless the file's path promises objects. */
  reportNonObject(
    { file, line, layout }: Omit<SourceLocation, 'hint'>,
    message: string,
    isUnrelated = false,
  ): void {
    if (isUnrelated && valuesFilePattern.test(file)) return
    if (!this.bundles.isAuxiliary(file))
      this.#problems.addNonObject(file, line, message, isUnrelated && !layout?.root)
  }

  /** Records the kind of a typed List: an empty one shows that the kind has no objects. */
  recordListKind(list: Fields): void {
    if (!stringOf(list.kind).endsWith('List')) return
    const { group, version } = parseApiVersion(stringOf(list.apiVersion))
    const kind = stringOf(list.kind).slice(0, -'List'.length)
    if (this.#builtInKinds.find(group, version, kind) !== null) this.#getBucket({ group, version, kind })
  }

  #addObject(value: Fields, location: SourceLocation): void {
    const { file, line } = location
    if (isKustomizeConfig(value, file)) {
      this.kustomizations.add(file)
      return
    }
    const apiVersion = stringOf(value.apiVersion)
    const kind = stringOf(value.kind)
    const typeError = this.#validateTypeMeta(apiVersion, kind)
    if (typeError !== undefined) {
      this.bundles.addSettings(value, file)
      if (apiVersion && kind) this.#problems.add(file, line, typeError)
      else this.reportNonObject(location, typeError, isUnrelatedValue(value))
      return
    }
    if (kind === 'Config' && ('clusters' in value || 'contexts' in value || 'users' in value)) {
      this.#problems.add(file, line, 'Skipped: this file is a kubeconfig, not a manifest.', 'unrelated')
      return
    }
    const { group, version } = parseApiVersion(apiVersion)
    const metadata = fieldsOf(value.metadata)
    const name = nameOf(metadata)
    if (name === '' || /[/%]/.test(version) || version === '' || /[/%\s]/.test(group)) {
      const problem = name === '' ? 'has no name (metadata.name)' : `has an invalid apiVersion: ${apiVersion}`
      this.reportNonObject(location, `This ${kind} ${problem}.`, isUnrelatedValue(value))
      return
    }
    const tooLongField = findTooLongField({ group, version, name, namespace: stringOf(metadata.namespace) })
    if (tooLongField !== undefined) {
      this.#problems.add(file, line, `The ${tooLongField} of this ${kind} is too long.`)
      return
    }
    if (group === 'kustomize.config.k8s.io' && isKustomizationFile(file)) this.kustomizations.add(file)
    if (
      !metadata.uid &&
      !metadata.creationTimestamp &&
      ('sops' in value ||
        (deploysObjects(value as KubeObject) && Object.keys(fieldsOf(value.status)).length === 0))
    )
      this.sourceFiles.add(file)
    const builtInKind = this.#builtInKinds.find(group, version, kind)
    const declaredNamespace = stringOf(metadata.namespace)
    const namespace =
      builtInKind === null ? declaredNamespace : builtInKind.namespaced ? declaredNamespace || 'default' : ''
    this.#store(normalizeObject(value, apiVersion, kind, name, namespace), { group, version, kind }, location)
  }

  #validateTypeMeta(apiVersion: string, kind: string): string | undefined {
    if (apiVersion === '' || kind === '')
      return 'This is not a Kubernetes object: it has no apiVersion or no kind.'
    return (
      findKindCaseError({ apiVersion, kind }) ??
      kindError(kind, this.#builtInKinds.canonicalName(parseApiVersion(apiVersion).group, kind))
    )
  }

  #store(object: KubeObject, gvk: GroupVersionKind, location: SourceLocation): void {
    const entry = this.serialize(object, location)
    const bucket = this.#getBucket(gvk)
    const { hint } = location
    if (hint !== null && hint.group === gvk.group && bucket.plural === '') bucket.plural = hint.plural
    this.#recordKubeletVersion(object)
    const timestamp = findLatestTimestamp(fieldsOf(object), entry.lastWriteTime)
    this.#latestTimestamp = Math.max(this.#latestTimestamp, timestamp)
    if (this.merge(bucket.objects, entry, gvk.kind)) this.#objectCount++
  }

  serialize(object: KubeObject, { file, line }: Pick<SourceLocation, 'file' | 'line'>): CollectedObject {
    const { metadata } = object
    const bytes = this.#slabs.store(JSON.stringify(object))
    if (this.#slabs.bytes > this.#maxBytes) throw new SnapshotTooLargeError()
    return {
      bytes,
      namespace: copyString(metadata.namespace ?? ''),
      name: copyString(metadata.name),
      uid: copyString(metadata.uid ?? ''),
      resourceVersion: Number(metadata.resourceVersion),
      generation: metadata.generation ?? 0,
      lastWriteTime: copyString(getLastWriteTime(metadata)),
      file,
      line,
    }
  }

  /** Returns false for a duplicate. The newer copy is kept, and a problem is reported if they differ. */
  merge(objects: Map<string, CollectedObject>, entry: CollectedObject, kind: string): boolean {
    const key = `${entry.namespace}/${entry.name}`
    const existing = objects.get(key)
    if (existing === undefined) {
      objects.set(key, entry)
      return true
    }
    if (Buffer.compare(existing.bytes, entry.bytes) === 0) return false
    const order = compareRecency(entry, existing)
    // The same revision in two forms, such as without managedFields or in another API version.
    if (order === 0 && entry.uid === existing.uid && entry.resourceVersion > 1) return false
    const isNewer = order > 0
    if (isNewer) objects.set(key, entry)
    const [older, newer] = isNewer ? [existing, entry] : [entry, existing]
    const displayName = entry.namespace === '' ? entry.name : `${entry.namespace}/${entry.name}`
    const newerLocation = newer.file === older.file ? `line ${newer.line}` : newer.file
    this.#problems.add(
      older.file,
      older.line,
      `${kind} ${displayName} appears twice with different content. This copy was skipped because it ${order === 0 ? 'was read second' : 'is older'}. The copy at ${newerLocation} is used.`,
      'duplicate',
    )
    return false
  }

  /** Drops the objects of a kind, and reports each of them. */
  rejectKind({ group, version, kind, objects }: KindBucket, message: string): void {
    for (const { file, line } of objects.values()) this.#problems.add(file, line, message)
    this.#objectCount -= objects.size
    this.kinds.delete(`${group}/${version}/${kind}`)
  }

  #getBucket({ group, version, kind }: GroupVersionKind): KindBucket {
    const key = `${group}/${version}/${kind}`
    return getOrCreate(this.kinds, key, () => ({ group, version, kind, objects: new Map(), plural: '' }))
  }

  #recordKubeletVersion({ apiVersion, kind, status }: KubeObject): void {
    if (kind !== 'Node' || apiVersion !== 'v1') return
    const version = stringOf(fieldsOf(fieldsOf(status).nodeInfo).kubeletVersion)
    if (/^v\d+\.\d+/.test(version) && compareVersions(version, this.#kubeletVersion) > 0)
      this.#kubeletVersion = version
  }
}

/** Whether a value is a discovery response, or has none of the fields of an object. */
export function isUnrelatedValue(value: Fields): boolean {
  return (
    /^API(?:Group|GroupList|ResourceList|Versions)$/.test(stringOf(value.kind)) ||
    !['apiVersion', 'kind', 'metadata', 'items'].some(field => field in value)
  )
}

function findTooLongField(fields: Readonly<Record<'group' | 'version' | 'name' | 'namespace', string>>) {
  return (['group', 'version', 'name', 'namespace'] as const).find(
    part => fields[part].length > maxNameLengths[part],
  )
}

/** Copies a string, because V8 substrings of 13 or more characters retain their parent string. */
function copyString(text: string): string {
  return text.length < 13 ? text.toWellFormed() : Buffer.from(text).toString('utf8')
}

function nameOf({ name, generateName }: Fields): string {
  if (typeof name === 'string' && name !== '') return name
  if (typeof name === 'number' || typeof name === 'boolean') return String(name)
  return typeof generateName === 'string' && generateName !== '' ? `${generateName}unnamed` : ''
}

function getLastWriteTime({ managedFields = [], creationTimestamp = '' }: KubeObject['metadata']): string {
  let latest = creationTimestamp
  for (const entry of managedFields as readonly unknown[]) {
    const time = stringOf(fieldsOf(entry).time)
    if (time > latest) latest = time
  }
  return latest
}

/**
 * Positive if `a` is newer. Timestamps take priority if the UIDs differ, because resource versions from
 * different clusters are not comparable.
 */
export function compareRecency(a: CollectedObject, b: CollectedObject): number {
  const byTime = a.lastWriteTime === b.lastWriteTime ? 0 : a.lastWriteTime > b.lastWriteTime ? 1 : -1
  if (a.uid !== b.uid) return byTime || a.resourceVersion - b.resourceVersion
  return a.resourceVersion - b.resourceVersion || a.generation - b.generation || byTime
}

function compareVersions(a: string, b: string): number {
  const parseParts = (text: string): readonly number[] => (text.match(/\d+/g) ?? []).slice(0, 3).map(Number)
  const [left, right] = [parseParts(a), parseParts(b)]
  for (let index = 0; index < 3; index++) {
    const difference = (left[index] ?? -1) - (right[index] ?? -1)
    if (difference !== 0) return difference
  }
  return 0
}
