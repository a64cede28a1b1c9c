import { hash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { Revision } from '#shared/ipc/index.ts'
import { isMapping, type KubeObject } from '#shared/kube/index.ts'

/** History limits for each object. */
const maximumCount = 200
const maximumBytes = 16 * 1024 * 1024

interface SeenRevision {
  readonly revision: Revision
  readonly object: KubeObject
  readonly bytes: number
}

/** The observed versions of one object. Evicts the oldest when over the count or size limit. */
export class SeenRevisions {
  #seen: SeenRevision[] = []
  #bytes = 0
  #count = 0
  /** Digests of the latest generations. */
  #generations: readonly string[] = []

  /** Records a version. Returns false if it is the same as the latest one. */
  add(object: KubeObject, at: number): boolean {
    const last = this.#seen.at(-1)?.object
    if (last !== undefined && isSameVersion(last, object)) return false
    const text = JSON.stringify(object)
    this.#seen.push({
      revision: {
        id: `seen:${++this.#count}`,
        origin: 'seen',
        part: 'object',
        label: labelOf(object, last),
        at,
        managers: last === undefined ? [] : managersSince(last, object),
        isStatusOnly: last !== undefined && isStatusOnly(last, object),
        ...(this.#noteGeneration(object, last) >= 2 ? { isPingPong: true } : {}),
      },
      object,
      bytes: text.length,
    })
    this.#bytes += text.length
    this.#drop()
    return true
  }

  /** Newest first. */
  list(): readonly Revision[] {
    return this.#seen.map(seen => seen.revision).reverse()
  }

  find(id: string): KubeObject | null {
    return this.#seen.find(seen => seen.revision.id === id)?.object ?? null
  }

  /** The size of all versions, as JSON string length. */
  get bytes(): number {
    return this.#bytes
  }

  /**
   * Returns how many recent generations had the same content, or 0 if the generation is unchanged. A single
   * repeat is just an undo.
   */
  #noteGeneration(
    { metadata, status: _status, ...content }: KubeObject,
    last: KubeObject | undefined,
  ): number {
    if (metadata.generation === last?.metadata.generation) return 0
    const digest = hash('sha256', JSON.stringify([metadata.uid, content]))
    const before = this.#generations
    // A Deployment's generation also increases when its annotations change.
    if (digest === before.at(-1)) return 0
    this.#generations = [...before.slice(-5), digest]
    return before.filter(each => each === digest).length
  }

  #drop(): void {
    while (this.#seen.length > 1 && (this.#seen.length > maximumCount || this.#bytes > maximumBytes)) {
      this.#bytes -= this.#seen.shift()?.bytes ?? 0
    }
  }
}

function isSameVersion(last: KubeObject, object: KubeObject): boolean {
  const { uid, resourceVersion } = object.metadata
  if (uid !== last.metadata.uid) return false
  // Aggregated APIs such as metrics may omit resourceVersion, so compare the content.
  if (resourceVersion === undefined || resourceVersion === '') return isDeepStrictEqual(last, object)
  return resourceVersion === last.metadata.resourceVersion
}

function labelOf(object: KubeObject, last: KubeObject | undefined): string {
  const version = object.metadata.resourceVersion
  const label = version === undefined || version === '' ? 'no resourceVersion' : `resourceVersion ${version}`
  const isNew = last !== undefined && last.metadata.uid !== object.metadata.uid
  return isNew ? `${label}, recreated` : label
}

/** The generation increases on every spec change, so only the metadata needs comparing. */
function isStatusOnly(last: KubeObject, object: KubeObject): boolean {
  const { generation, uid } = object.metadata
  if (generation === undefined || generation !== last.metadata.generation || uid !== last.metadata.uid)
    return false
  return metadataText(last) === metadataText(object)
}

function metadataText({ metadata }: KubeObject): string {
  const { managedFields: _managedFields, resourceVersion: _version, annotations, ...rest } = metadata
  const { [revisionAnnotation]: _revision, ...written } = isMapping(annotations) ? annotations : {}
  return JSON.stringify([rest, written])
}

const revisionAnnotation = 'deployment.kubernetes.io/revision'

/** Returns the field managers whose managedFields entry is new or changed. */
function managersSince(last: KubeObject, object: KubeObject): readonly string[] {
  const known = new Set(entriesOf(last).map(entry => JSON.stringify(entry)))
  const names = entriesOf(object)
    .filter(entry => !known.has(JSON.stringify(entry)))
    .map(entry => String(entry.manager ?? ''))
  return [...new Set(names)].filter(name => name !== '')
}

function entriesOf(object: KubeObject): readonly Readonly<Record<string, unknown>>[] {
  const entries: unknown = object.metadata.managedFields
  return Array.isArray(entries) ? entries.filter(isMapping) : []
}
