import { hash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { Revision } from '#shared/ipc/index.ts'
import { isMapping, type KubeObject, objectsAt } from '#shared/kube/index.ts'

/** History limits for each object. */
const maxRevisions = 200
const maxBytes = 16 * 1024 * 1024

interface ObservedRevision {
  readonly revision: Revision
  readonly object: KubeObject
  readonly bytes: number
}

/** The observed versions of one object. Evicts the oldest when over the count or size limit. */
export class ObservedRevisions {
  #entries: ObservedRevision[] = []
  #bytes = 0
  #lastId = 0
  /** Digests of the latest generations. */
  #recentDigests: readonly string[] = []

  /** Records a version. Returns false if it is the same as the latest one. */
  add(object: KubeObject, observedAt: number): boolean {
    const last = this.#entries.at(-1)?.object
    if (last !== undefined && isSameVersion(last, object)) return false
    const text = JSON.stringify(object)
    this.#entries.push({
      revision: {
        id: `seen:${++this.#lastId}`,
        origin: 'observed',
        part: 'object',
        label: formatLabel(object, last),
        timestamp: observedAt,
        managers: last === undefined ? [] : getChangedManagers(last, object),
        isStatusOnly: last !== undefined && isStatusOnly(last, object),
        ...(this.#recordGeneration(object, last) >= 2 ? { isFlapping: true } : {}),
      },
      object,
      bytes: text.length,
    })
    this.#bytes += text.length
    this.#evict()
    return true
  }

  /** Newest first. */
  list(): readonly Revision[] {
    return this.#entries.map(entry => entry.revision).reverse()
  }

  find(id: string): KubeObject | null {
    return this.#entries.find(entry => entry.revision.id === id)?.object ?? null
  }

  /** The size of all versions, as JSON string length. */
  get bytes(): number {
    return this.#bytes
  }

  /**
   * Records a new generation and returns how many recent ones had the same content, or 0 if it is not new.
   * One repeat is usually an undo, while more suggest flapping.
   */
  #recordGeneration(
    { metadata, status: _status, ...content }: KubeObject,
    last: KubeObject | undefined,
  ): number {
    if (metadata.generation === last?.metadata.generation) return 0
    const digest = hash('sha256', JSON.stringify([metadata.uid, content]))
    const digests = this.#recentDigests
    // A Deployment's generation also increases when its annotations change.
    if (digest === digests.at(-1)) return 0
    this.#recentDigests = [...digests.slice(-5), digest]
    return digests.filter(other => other === digest).length
  }

  #evict(): void {
    while (this.#entries.length > 1 && (this.#entries.length > maxRevisions || this.#bytes > maxBytes)) {
      this.#bytes -= this.#entries.shift()?.bytes ?? 0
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

function formatLabel(object: KubeObject, last: KubeObject | undefined): string {
  const version = object.metadata.resourceVersion
  const label = version === undefined || version === '' ? 'no resourceVersion' : `resourceVersion ${version}`
  const isRecreated = last !== undefined && last.metadata.uid !== object.metadata.uid
  return isRecreated ? `${label}, recreated` : label
}

/** The generation increases on every spec change, so only the metadata needs comparing. */
function isStatusOnly(last: KubeObject, object: KubeObject): boolean {
  const { generation, uid } = object.metadata
  if (generation === undefined || generation !== last.metadata.generation || uid !== last.metadata.uid)
    return false
  return serializeUserMetadata(last) === serializeUserMetadata(object)
}

function serializeUserMetadata({ metadata }: KubeObject): string {
  const { managedFields: _managedFields, resourceVersion: _version, annotations, ...rest } = metadata
  const { [revisionAnnotation]: _revision, ...userAnnotations } = isMapping(annotations) ? annotations : {}
  return JSON.stringify([rest, userAnnotations])
}

const revisionAnnotation = 'deployment.kubernetes.io/revision'

/** Returns the field managers whose managedFields entry is new or changed. */
function getChangedManagers(last: KubeObject, object: KubeObject): readonly string[] {
  const lastFields = objectsAt(last, 'metadata', 'managedFields')
  const lastEntries = new Set(lastFields.map(entry => JSON.stringify(entry)))
  const names = objectsAt(object, 'metadata', 'managedFields')
    .filter(entry => !lastEntries.has(JSON.stringify(entry)))
    .map(entry => String(entry.manager ?? ''))
  return [...new Set(names)].filter(name => name !== '')
}
