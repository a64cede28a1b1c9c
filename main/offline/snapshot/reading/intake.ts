import {
  type Fields,
  fieldsOf,
  isMapping,
  type KubeObject,
  kindError,
  longest,
  parseApiVersion,
  stringOf,
} from '#shared/kube/index.ts'
import { fillEmptyLabels } from '#shared/manifest/emptyLabels.ts'
import { listItems } from '#shared/manifest/lists.ts'
import { notAnObject } from '#shared/manifest/parse.ts'
import type { BuiltInKinds } from './kinds.ts'
import { isKustomizeConfig } from './kustomization.ts'
import type { PathHint } from './pathHint.ts'
import type { Problems } from './problems.ts'
import { shaped } from './shape.ts'
import { Slabs } from './slabs.ts'
import { newestTime } from './times.ts'

export interface Place {
  readonly file: string
  /** 1-based, or 0 if unknown. */
  readonly line: number
  readonly hint: PathHint | null
}

/** A serialized object, with the fields needed to pick the newer of two duplicates. */
export interface Taken {
  readonly bytes: Buffer
  readonly namespace: string
  readonly name: string
  readonly uid: string
  readonly resourceVersion: number
  readonly generation: number
  /** The latest creation or managedFields timestamp, unparsed. */
  readonly time: string
  readonly file: string
  readonly line: number
}

/** All objects of one kind in one version. */
export interface TakenKind {
  readonly group: string
  readonly version: string
  readonly kind: string
  /** By namespace and name. */
  readonly objects: Map<string, Taken>
  /** Plural inferred from a file path, or empty. */
  plural: string
}

/** Thrown when the collected objects exceed the memory limit. */
export class DumpTooLarge extends Error {}

/** Collects the objects from all files, keeping the newest of any duplicates. */
export class Intake {
  readonly kinds = new Map<string, TakenKind>()
  /** Files that contain Kustomize configuration instead of objects. */
  readonly kustomizations = new Set<string>()
  readonly #problems: Problems
  readonly #builtIn: BuiltInKinds
  readonly #keptLimit: number
  readonly #slabs = new Slabs()
  #objects = 0
  #kubeletVersion = ''
  #newest = 0

  constructor(problems: Problems, builtIn: BuiltInKinds, keptLimit: number) {
    this.#problems = problems
    this.#builtIn = builtIn
    this.#keptLimit = keptLimit
  }

  get objects(): number {
    return this.#objects
  }

  /** The highest kubelet version of any Node, or empty. */
  get kubeletVersion(): string {
    return this.#kubeletVersion
  }

  /** The latest timestamp in any object, in milliseconds since the epoch, or 0. */
  get newest(): number {
    return this.#newest
  }

  /** Adds an object or a List. Anything else is reported as a problem. */
  document(value: unknown, place: Place): void {
    if (value === null || value === undefined) return
    for (const { value: item } of listItems(fillEmptyLabels(value))) {
      if (isMapping(item)) this.#object(item, place)
      else this.#problems.add(place.file, place.line, notAnObject)
    }
    this.listEnded(fieldsOf(value))
  }

  /** Records the kind of a typed List: an empty one shows that the kind has no objects. */
  listEnded(list: Fields): void {
    if (!stringOf(list.kind).endsWith('List')) return
    const { group, version } = parseApiVersion(stringOf(list.apiVersion))
    const kind = stringOf(list.kind).slice(0, -'List'.length)
    if (this.#builtIn.find(group, version, kind) !== null) this.#bucket({ group, version, kind })
  }

  #object(value: Fields, place: Place): void {
    const { file, line } = place
    if (isKustomizeConfig(value, file)) {
      this.kustomizations.add(file)
      return
    }
    const apiVersion = stringOf(value.apiVersion)
    const kind = stringOf(value.kind)
    const typeError = this.#typeError(apiVersion, kind)
    if (typeError !== undefined) {
      const isUnrelated = !['apiVersion', 'kind', 'metadata', 'items'].some(field => field in value)
      this.#problems.add(file, line, typeError, isUnrelated ? 'unrelated' : undefined)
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
      const what = name === '' ? 'has no name (metadata.name)' : `has an invalid apiVersion: ${apiVersion}`
      this.#problems.add(file, line, `This ${kind} ${what}.`)
      return
    }
    const tooLong = overlong({ group, version, name, namespace: stringOf(metadata.namespace) })
    if (tooLong !== undefined) {
      this.#problems.add(file, line, `The ${tooLong} of this ${kind} is too long.`)
      return
    }
    const known = this.#builtIn.find(group, version, kind)
    const written = stringOf(metadata.namespace)
    const namespace = known === null ? written : known.namespaced ? written || 'default' : ''
    this.#take(shaped(value, apiVersion, kind, name, namespace), { group, version, kind }, place)
  }

  #typeError(apiVersion: string, kind: string): string | undefined {
    if (apiVersion === '' || kind === '')
      return 'This is not a Kubernetes object: it has no apiVersion or no kind.'
    return kindError(kind, this.#builtIn.spelling(parseApiVersion(apiVersion).group, kind))
  }

  #take(object: KubeObject, of: Pick<TakenKind, 'group' | 'version' | 'kind'>, place: Place): void {
    const taken = this.packed(object, place)
    const bucket = this.#bucket(of)
    const { hint } = place
    if (hint !== null && hint.group === of.group && bucket.plural === '') bucket.plural = hint.plural
    this.#noteVersion(object)
    this.#newest = Math.max(this.#newest, newestTime(fieldsOf(object), taken.time))
    if (this.merge(bucket.objects, taken, of.kind)) this.#objects++
  }

  packed(object: KubeObject, { file, line }: Pick<Place, 'file' | 'line'>): Taken {
    const { metadata } = object
    const bytes = this.#slabs.keep(JSON.stringify(object))
    if (this.#slabs.bytes > this.#keptLimit) throw new DumpTooLarge()
    return {
      bytes,
      namespace: ownText(metadata.namespace ?? ''),
      name: ownText(metadata.name),
      uid: ownText(metadata.uid ?? ''),
      resourceVersion: Number(metadata.resourceVersion),
      generation: metadata.generation ?? 0,
      time: ownText(latestTime(metadata)),
      file,
      line,
    }
  }

  /** Returns false for a duplicate. The newer copy is kept, and a problem is reported if they differ. */
  merge(objects: Map<string, Taken>, taken: Taken, kind: string): boolean {
    const key = `${taken.namespace}/${taken.name}`
    const known = objects.get(key)
    if (known === undefined) {
      objects.set(key, taken)
      return true
    }
    if (Buffer.compare(known.bytes, taken.bytes) === 0) return false
    const age = compareAge(taken, known)
    // The same revision in two forms, such as without managedFields or in another API version.
    if (age === 0 && taken.uid === known.uid && taken.resourceVersion > 1) return false
    const isNewer = age > 0
    if (isNewer) objects.set(key, taken)
    const [older, newer] = isNewer ? [known, taken] : [taken, known]
    const shown = taken.namespace === '' ? taken.name : `${taken.namespace}/${taken.name}`
    const where = newer.file === older.file ? `line ${newer.line}` : newer.file
    this.#problems.add(
      older.file,
      older.line,
      `${kind} ${shown} appears twice with different content. This copy was skipped because it ${age === 0 ? 'was read second' : 'is older'}. The copy at ${where} is used.`,
      'duplicate',
    )
    return false
  }

  #bucket({ group, version, kind }: Pick<TakenKind, 'group' | 'version' | 'kind'>): TakenKind {
    const key = `${group}/${version}/${kind}`
    const bucket = this.kinds.get(key) ?? { group, version, kind, objects: new Map(), plural: '' }
    this.kinds.set(key, bucket)
    return bucket
  }

  #noteVersion({ apiVersion, kind, status }: KubeObject): void {
    if (kind !== 'Node' || apiVersion !== 'v1') return
    const version = stringOf(fieldsOf(fieldsOf(status).nodeInfo).kubeletVersion)
    if (/^v\d+\.\d+/.test(version) && compareVersions(version, this.#kubeletVersion) > 0)
      this.#kubeletVersion = version
  }
}

function overlong(texts: Readonly<Record<'group' | 'version' | 'name' | 'namespace', string>>) {
  return (['group', 'version', 'name', 'namespace'] as const).find(part => texts[part].length > longest[part])
}

/** A copy, because in V8 a substring of 13 or more characters keeps the whole text in memory. */
function ownText(text: string): string {
  return text.length < 13 ? text.toWellFormed() : Buffer.from(text).toString('utf8')
}

function nameOf({ name, generateName }: Fields): string {
  if (typeof name === 'string' && name !== '') return name
  if (typeof name === 'number' || typeof name === 'boolean') return String(name)
  return typeof generateName === 'string' && generateName !== '' ? `${generateName}unnamed` : ''
}

function latestTime({ managedFields = [], creationTimestamp = '' }: KubeObject['metadata']): string {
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
export function compareAge(a: Taken, b: Taken): number {
  const byTime = a.time === b.time ? 0 : a.time > b.time ? 1 : -1
  if (a.uid !== b.uid) return byTime || a.resourceVersion - b.resourceVersion
  return a.resourceVersion - b.resourceVersion || a.generation - b.generation || byTime
}

function compareVersions(a: string, b: string): number {
  const numbers = (text: string): readonly number[] => (text.match(/\d+/g) ?? []).slice(0, 3).map(Number)
  const [left, right] = [numbers(a), numbers(b)]
  for (let index = 0; index < 3; index++) {
    const difference = (left[index] ?? -1) - (right[index] ?? -1)
    if (difference !== 0) return difference
  }
  return 0
}
