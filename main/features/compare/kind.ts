import { setImmediate } from 'node:timers/promises'
import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { changesOf, compareObjects, type Shape, shapeOfSchema, unknownShape } from '#shared/diff/index.ts'
import { AppError, isAppError } from '#shared/errors/index.ts'
import type { HandlersOf, KindComparison, KindDifference } from '#shared/ipc/index.ts'
import { type ContextId, formatPath, type KubeObject } from '#shared/kube/index.ts'

type Asked = Parameters<HandlersOf<'compare'>['compare.kind']>[0]

const pageSize = 100
/** Limit for each side, to bound memory use. */
const mostObjects = 20_000
/** Limit for both sides together, measured as JSON without managedFields. */
const mostBytes = 128_000_000
const mostRows = 5000
/** Maximum number of differing fields listed in a row. */
const mostFields = 5
/** How long to compare before yielding to the event loop. */
const slice = 10

/** Compares all objects of a kind across two contexts. */
export class KindRun {
  readonly #contexts: OpenContexts
  readonly #asked: Asked
  readonly #notify: () => void
  readonly #ended = new AbortController()
  #state: KindComparison = {
    phase: 'reading',
    read: { before: 0, after: 0 },
    counts: { same: 0, different: 0, onlyBefore: 0, onlyAfter: 0 },
    rows: [],
  }
  #isChanged = true
  #bytes = 0

  constructor(contexts: OpenContexts, asked: Asked, notify: () => void) {
    this.#contexts = contexts
    this.#asked = asked
    this.#notify = notify
  }

  /** Records failures in the state. Rejects only for unexpected errors. */
  async start(): Promise<void> {
    try {
      const [before, after, shape] = await Promise.all([
        this.#read('before', this.#asked.before),
        this.#read('after', this.#asked.after),
        this.#shape(),
      ])
      await this.#compare(before, after, shape)
    } catch (error) {
      if (this.#ended.signal.aborted) return
      this.#ended.abort()
      const body = isAppError(error)
        ? error.body
        : {
            kind: 'serverFault' as const,
            message: 'The comparison failed because of an internal error. See the log in Diagnostics.',
          }
      this.#set({ phase: 'failed', error: body })
      if (!isAppError(error)) throw error
    }
  }

  take(): KindComparison | undefined {
    if (!this.#isChanged) return undefined
    this.#isChanged = false
    return this.#state
  }

  close(): void {
    this.#ended.abort()
  }

  #set(change: Partial<KindComparison>): void {
    this.#state = { ...this.#state, ...change }
    this.#isChanged = true
    this.#notify()
  }

  async #read(side: 'before' | 'after', context: ContextId): Promise<ReadonlyMap<string, KubeObject>> {
    const api = this.#contexts.get(context)
    const objects = new Map<string, KubeObject>()
    const { namespaces } = this.#asked
    for (const namespace of namespaces.length === 0 ? [''] : namespaces)
      await this.#readAll(api, namespace, objects, side)
    const { damage } = api.session.state.get()
    if (damage) throw new AppError(damage)
    return objects
  }

  async #readAll(
    api: ApiClient,
    namespace: string,
    objects: Map<string, KubeObject>,
    side: 'before' | 'after',
  ): Promise<void> {
    let next = ''
    do {
      const page = await api.list(this.#asked.resource, {
        namespace,
        limit: pageSize,
        continue: next,
        signal: this.#ended.signal,
      })
      for (const object of page.items) {
        const { managedFields: _owners, ...metadata } = object.metadata
        const kept = { ...object, metadata }
        objects.set(keyOf(kept), kept)
        this.#bytes += JSON.stringify(kept).length
      }
      if (objects.size > mostObjects || this.#bytes > mostBytes) throw tooMany()
      this.#set({ read: { ...this.#state.read, [side]: objects.size } })
      next = page.continue
    } while (next !== '')
  }

  /** Without a schema, list items are matched by name. */
  async #shape(): Promise<Shape> {
    const api = this.#contexts.get(this.#asked.after)
    const info = api.find(this.#asked.resource)
    if (info === null) return unknownShape
    return api.schema(info.group, info.version, info.kind).then(shapeOfSchema, () => unknownShape)
  }

  async #compare(
    before: ReadonlyMap<string, KubeObject>,
    after: ReadonlyMap<string, KubeObject>,
    shape: Shape,
  ): Promise<void> {
    const rows: KindDifference[] = []
    const counts = { same: 0, different: 0, onlyBefore: 0, onlyAfter: 0 }
    let since = performance.now()
    for (const key of [...new Set([...before.keys(), ...after.keys()])].sort()) {
      const row = this.#row(before.get(key), after.get(key), shape)
      counts[row?.state ?? 'same']++
      if (row !== null && rows.length < mostRows) rows.push(row)
      if (performance.now() - since < slice) continue
      await setImmediate()
      if (this.#ended.signal.aborted) return
      since = performance.now()
    }
    this.#set({ phase: 'done', counts, rows })
  }

  #row(before: KubeObject | undefined, after: KubeObject | undefined, shape: Shape): KindDifference | null {
    const { namespace = '', name } = (after ?? before)?.metadata ?? { name: '' }
    const row = { namespace, name, changes: 0, fields: [] }
    if (before === undefined) return { ...row, state: 'onlyAfter' }
    if (after === undefined) return { ...row, state: 'onlyBefore' }
    const changes = changesOf(compareObjects(before, after, this.#asked.overlooked, shape))
    if (changes.length === 0) return null
    const fields = changes.slice(0, mostFields).map(({ path }) => formatPath(path))
    return { ...row, state: 'different', changes: changes.length, fields }
  }
}

function keyOf({ metadata: { namespace = '', name } }: KubeObject): string {
  return `${namespace}|${name}`
}

function tooMany(): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'TooMany',
    message: `The comparison exceeds the limit of ${mostObjects.toLocaleString('en')} objects or ${mostBytes / 1e6} MB. Select fewer namespaces.`,
  })
}
