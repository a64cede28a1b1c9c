import { PassThrough } from 'node:stream'
import { json, text } from 'node:stream/consumers'
import type { ApiRequest, ApiResponse } from '#main/cluster/session/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { TestSession } from './session.ts'

export interface PodQuery {
  readonly format: 'objects' | 'metadata'
  readonly namespace: string
  /** Empty or `app=VALUE`. */
  readonly labelSelector: string
  /** Empty, `metadata.name=VALUE` or `spec.nodeName=VALUE`. */
  readonly fieldSelector: string
}

interface Pod {
  readonly namespace: string
  readonly name: string
  readonly app: string
  readonly node: string
  readonly version: number
}

interface Change {
  readonly version: number
  readonly before: Pod | undefined
  readonly after: Pod | undefined
}

interface SteppedWatch {
  readonly query: PodQuery
  readonly body: PassThrough
  readonly queue: object[]
}

/** Serves Pods from memory. Events wait until `deliver` is called, so a test decides which watch is ahead. */
export class SteppedSession extends TestSession {
  readonly watches = new Set<SteppedWatch>()
  /** Close to 100, so that versions of different lengths are compared. */
  version = 85
  versionPrefix = ''
  listCount = 0
  supportsStreamingList = true
  isAllowed: (query: PodQuery) => boolean = () => true
  readonly #pods = new Map<string, Pod>()
  readonly #history: Change[] = []

  constructor() {
    super('')
  }

  list(query: PodQuery): KubeObject[] {
    return [...this.#pods.values()].filter(pod => matches(query, pod)).map(pod => this.#toObject(query, pod))
  }

  /** @param content null deletes the Pod */
  write(namespace: string, name: string, content: Pick<Pod, 'app' | 'node'> | null): void {
    const key = `${namespace}/${name}`
    const version = ++this.version
    const after = content === null ? undefined : { namespace, name, version, ...content }
    const change = { version, before: this.#pods.get(key), after }
    if (after === undefined) this.#pods.delete(key)
    else this.#pods.set(key, after)
    this.#history.push(change)
    for (const watch of this.watches) this.#enqueue(watch, change)
  }

  bookmark(watch: SteppedWatch, annotations: object = {}): void {
    const resourceVersion = this.versionPrefix + this.version
    watch.queue.push({ type: 'BOOKMARK', object: { metadata: { resourceVersion, annotations } } })
  }

  /** Drops the undelivered events and sends 410 Gone. */
  expire(watch: SteppedWatch): void {
    this.watches.delete(watch)
    watch.body.end(`${JSON.stringify({ type: 'ERROR', object: { code: 410 } })}\n`)
  }

  disconnect(watch: SteppedWatch): void {
    this.watches.delete(watch)
    watch.body.destroy(new Error('connection reset'))
  }

  deliver({ body, queue }: SteppedWatch, count: number = queue.length): void {
    for (const event of queue.splice(0, count)) body.write(`${JSON.stringify(event)}\n`)
  }

  override async request({ path, accept, signal, query: parameters = {} }: ApiRequest): Promise<ApiResponse> {
    const query: PodQuery = {
      format: accept?.includes('as=') ? 'metadata' : 'objects',
      namespace: /namespaces\/(\w+)/.exec(path)?.[1] ?? '',
      labelSelector: String(parameters.labelSelector ?? ''),
      fieldSelector: String(parameters.fieldSelector ?? ''),
    }
    if (!this.isAllowed(query)) throw new AppError({ kind: 'denied', status: 403, message: 'Forbidden' })
    if (parameters.sendInitialEvents && !this.supportsStreamingList)
      throw new AppError({ kind: 'invalid', status: 422, message: 'Invalid' })
    const body = new PassThrough()
    const watch: SteppedWatch = { query, body, queue: [] }
    const items = this.list(query)
    if (parameters.sendInitialEvents || Number(parameters.limit) > 1) this.listCount++
    if (!parameters.watch)
      body.end(JSON.stringify({ metadata: { resourceVersion: this.versionPrefix + this.version }, items }))
    else if (parameters.resourceVersion === undefined)
      watch.queue.push(...items.map(object => ({ type: 'ADDED', object })))
    else {
      const from = Number(String(parameters.resourceVersion).slice(this.versionPrefix.length))
      for (const change of this.#history) if (change.version > from) this.#enqueue(watch, change)
    }
    if (parameters.sendInitialEvents) this.bookmark(watch, { 'k8s.io/initial-events-end': 'true' })
    // The short watches that test the connection do not request bookmarks.
    if (parameters.allowWatchBookmarks) this.watches.add(watch)
    else this.deliver(watch)
    const dispose = (): void => {
      this.watches.delete(watch)
      body.destroy()
    }
    signal?.addEventListener('abort', dispose)
    return {
      status: 200,
      headers: {},
      warnings: [],
      body,
      text: () => text(body),
      json: () => json(body),
      dispose,
    }
  }

  #enqueue({ query, queue }: SteppedWatch, { version, before, after }: Change): void {
    const didMatch = before !== undefined && matches(query, before)
    if (after !== undefined && matches(query, after))
      queue.push({ type: didMatch ? 'MODIFIED' : 'ADDED', object: this.#toObject(query, after) })
    else if (didMatch) queue.push({ type: 'DELETED', object: this.#toObject(query, { ...before, version }) })
  }

  #toObject({ format }: PodQuery, { namespace, name, app, node, version }: Pod): KubeObject {
    const resourceVersion = this.versionPrefix + version
    const metadata = { namespace, name, resourceVersion, labels: { app }, annotations: {} }
    if (format === 'metadata') return { apiVersion: 'v1', kind: 'Pod', metadata }
    const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': node }
    return { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, annotations }, spec: { nodeName: node } }
  }
}

function matches({ namespace, labelSelector, fieldSelector }: PodQuery, pod: Pod): boolean {
  return (
    ['', pod.namespace].includes(namespace) &&
    ['', `app=${pod.app}`].includes(labelSelector) &&
    ['', `metadata.name=${pod.name}`, `spec.nodeName=${pod.node}`].includes(fieldSelector)
  )
}
