import type { ServerResponse } from 'node:http'
import type { Clock, Timer } from '#shared/async/index.ts'
import { apiVersionOf, type KubeObject, omitUndefined } from '#shared/kube/index.ts'
import { type Change, PackedObject, unpack } from '../store/index.ts'
import { formatObject, type ResponseFormat } from './format.ts'
import { convertToVersion, type ListRequest } from './list.ts'
import { readCount, readFlag, readResourceVersion } from './query.ts'
import { forbiddenVersionMatch, type StatusError, versionTooOld } from './status.ts'

export interface WatchRequest extends Omit<ListRequest, 'version'> {
  readonly format: ResponseFormat
  readonly clock: Clock
  readonly bookmarkIntervalMs: number
  /** Returns the store's current resource version. */
  currentVersion(): number
}

/** The watch is closed if more than this many characters are buffered for a slow client. */
const maxBufferedChars = 64 * 1024 * 1024

/** Number of initial objects to write between backpressure checks. */
const batchSize = 500

/** A watch starts with all current objects, from now on, or by replaying the changes since a version. */
type StartPoint =
  | 'objects'
  | 'now'
  | { readonly changes: readonly Change[] }
  | { readonly error: StatusError }

/**
 * Streams the initial objects, then changes and bookmarks. Events from the same event loop iteration are
 * batched into one write.
 */
export class WatchStream {
  readonly #request: WatchRequest
  readonly #response: ServerResponse
  readonly #timers = new Set<Timer>()
  #unsubscribe: () => void = () => undefined
  #buffer = ''
  #isFlushScheduled = false
  #isFirstEvent = true
  /** Changes received while the initial objects are still being sent. */
  #queuedChanges: Change[] | null = null
  #isClosed = false

  constructor(request: WatchRequest, response: ServerResponse) {
    this.#request = request
    this.#response = response
  }

  /** @throws StatusError 400 or 422, before anything is sent */
  start(): void {
    const startPoint = this.#resolveStartPoint()
    const timeoutSeconds = readCount(this.#request.query, 'timeoutSeconds')
    this.#response.writeHead(200, {
      'content-type': 'application/json',
      'cache-control': 'no-cache, private',
    })
    this.#response.flushHeaders()
    if (typeof startPoint === 'object' && 'error' in startPoint) {
      this.#writeLine('ERROR', JSON.stringify(startPoint.error.status))
      this.end()
      return
    }
    this.#response.once('close', () => this.#release())
    // A disconnected client causes an `error` event before `close`.
    this.#response.on('error', () => this.#release())
    if (timeoutSeconds !== null) this.#schedule(timeoutSeconds * 1000, () => this.end())
    this.#unsubscribe = this.#request.collection.subscribe(change => this.#handleChange(change))
    if (startPoint === 'objects') void this.#sendInitialObjects()
    else if (startPoint === 'now') this.#scheduleBookmark()
    else {
      for (const change of startPoint.changes) this.#handleChange(change)
      this.#scheduleBookmark()
    }
  }

  /** Flushes pending events and closes the connection. */
  end(): void {
    if (this.#isClosed) return
    this.#flush()
    this.#release()
    this.#response.end()
  }

  #resolveStartPoint(): StartPoint {
    const { query, collection } = this.#request
    const version = readResourceVersion(query)
    const sendInitialEvents = query.get('sendInitialEvents')
    const versionMatch = query.get('resourceVersionMatch') ?? ''
    if (sendInitialEvents !== null && versionMatch !== 'NotOlderThan')
      throw forbiddenVersionMatch('sendInitialEvents requires setting resourceVersionMatch to NotOlderThan')
    if (sendInitialEvents === null && versionMatch !== '')
      throw forbiddenVersionMatch(
        'resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided',
      )
    if (readFlag(query, 'sendInitialEvents')) return 'objects'
    if (version === null || version === 0) return sendInitialEvents === null ? 'objects' : 'now'
    const changes = collection.history.since(version)
    return changes === null ? { error: versionTooOld(version, collection.history.minVersion) } : { changes }
  }

  async #sendInitialObjects(): Promise<void> {
    const { collection, namespace, matches, query, format, resource } = this.#request
    // Custom objects may be stored in a different version from the requested one.
    const canSendAsStored = matches === null && format.kind === 'object' && !resource.isCustom
    this.#queuedChanges = []
    const version = this.#request.currentVersion()
    let unsentCount = 0
    for (const stored of collection.listStored(namespace)) {
      if (canSendAsStored && stored instanceof PackedObject) this.#writeLine('ADDED', stored.json())
      else {
        const object = unpack(stored)
        if (matches !== null && !matches(object)) continue
        this.#sendEvent('ADDED', object)
      }
      if (++unsentCount < batchSize) continue
      unsentCount = 0
      this.#flush()
      await this.#waitForDrain()
      if (this.#isClosed) return
    }
    if (readFlag(query, 'sendInitialEvents')) this.#sendBookmark(version, true)
    const queued = this.#queuedChanges
    this.#queuedChanges = null
    for (const change of queued) this.#handleChange(change)
    this.#scheduleBookmark()
  }

  #scheduleBookmark(): void {
    if (!readFlag(this.#request.query, 'allowWatchBookmarks')) return
    this.#schedule(this.#request.bookmarkIntervalMs, () => {
      this.#sendBookmark(this.#request.currentVersion(), false)
      this.#scheduleBookmark()
    })
  }

  #sendBookmark(resourceVersion: number, isInitialEnd: boolean): void {
    if (!readFlag(this.#request.query, 'allowWatchBookmarks')) return
    const { resource } = this.#request
    const annotations = isInitialEnd ? { annotations: { 'k8s.io/initial-events-end': 'true' } } : {}
    // Bookmarks have no name, which KubeObject requires, hence the cast.
    this.#sendEvent('BOOKMARK', {
      kind: resource.kind,
      apiVersion: apiVersionOf(resource),
      metadata: { resourceVersion: String(resourceVersion), ...annotations },
    } as unknown as KubeObject)
  }

  #handleChange(change: Change): void {
    if (this.#queuedChanges !== null) {
      this.#queuedChanges.push(change)
      return
    }
    const { namespace, matches } = this.#request
    const { object, previous } = change
    if (namespace !== '' && object.metadata.namespace !== namespace) return
    if (matches === null) {
      this.#sendEvent(change.type, object)
      return
    }
    const matchesNow = change.type !== 'DELETED' && matches(object)
    const matchedBefore = previous !== null && matches(previous)
    if (matchesNow) this.#sendEvent(matchedBefore ? 'MODIFIED' : 'ADDED', object)
    else if (matchedBefore)
      this.#sendEvent('DELETED', change.type === 'DELETED' ? object : toDeletedObject(previous, object))
  }

  #sendEvent(type: string, object: KubeObject): void {
    const { format, resource, clock } = this.#request
    const columns = this.#isFirstEvent ? resource.columns : null
    this.#isFirstEvent = false
    const formatted = formatObject(format, resource, convertToVersion(object, resource), clock.now(), columns)
    this.#writeLine(type, JSON.stringify(formatted))
  }

  #writeLine(type: string, json: string): void {
    this.#buffer += `{"type":"${type}","object":${json}}\n`
    if (this.#isFlushScheduled) return
    this.#isFlushScheduled = true
    setImmediate(() => {
      this.#isFlushScheduled = false
      this.#flush()
    })
  }

  #flush(): void {
    if (this.#isClosed || this.#buffer === '') return
    const text = this.#buffer
    this.#buffer = ''
    this.#response.write(text)
    if (this.#response.writableLength > maxBufferedChars) {
      this.#release()
      this.#response.destroy()
    }
  }

  #waitForDrain(): Promise<void> {
    if (!this.#response.writableNeedDrain) return new Promise(setImmediate)
    return new Promise(resolve => {
      const done = (): void => {
        this.#response.off('drain', done)
        this.#response.off('close', done)
        resolve()
      }
      this.#response.on('drain', done)
      this.#response.on('close', done)
    })
  }

  #schedule(delayMs: number, run: () => void): void {
    const timer = this.#request.clock.after(delayMs, () => {
      this.#timers.delete(timer)
      run()
    })
    this.#timers.add(timer)
  }

  #release(): void {
    this.#isClosed = true
    this.#unsubscribe()
    for (const timer of this.#timers) timer.cancel()
    this.#timers.clear()
  }
}

/** Returns the previous state with the new resource version, for an object that no longer matches. */
function toDeletedObject(previous: KubeObject, { metadata }: KubeObject): KubeObject {
  const { resourceVersion } = metadata
  return { ...previous, metadata: { ...previous.metadata, ...omitUndefined({ resourceVersion }) } }
}
