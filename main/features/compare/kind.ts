import { type ApiClient, listObjectPages, type OpenContexts } from '#main/cluster/api/index.ts'
import { backgroundSlicer } from '#main/cluster/watch/index.ts'
import {
  compareObjects,
  createMergeSchema,
  listChanges,
  type MergeSchema,
  unknownSchema,
} from '#shared/diff/index.ts'
import { AppError, appError } from '#shared/errors/index.ts'
import type { HandlersOf, KindComparison, ObjectDifference } from '#shared/ipc/index.ts'
import { type ContextId, formatPath, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'
import { describeUnknownValues } from '#shared/secrets/index.ts'
import { ComparisonRun } from './run.ts'

type CompareRequest = Parameters<HandlersOf<'compare'>['compare.kind']>[0]

const pageSize = 100
/** Limit for each side, to bound memory use. */
const maxObjects = 20_000
/** Limit for both sides together, measured as JSON without managedFields. */
const maxBytes = 128_000_000
const maxRows = 5000
/** Maximum number of differing fields listed in a row. */
const maxFields = 5

/** Compares all objects of a kind across two contexts. */
export class KindComparisonRun extends ComparisonRun<KindComparison> {
  readonly #contexts: OpenContexts
  readonly #request: CompareRequest
  #totalBytes = 0

  constructor(contexts: OpenContexts, request: CompareRequest, notify: () => void) {
    const counts = { same: 0, different: 0, onlyBefore: 0, onlyAfter: 0 }
    super({ phase: 'loading', loadedCounts: { before: 0, after: 0 }, counts, rows: [] }, notify)
    this.#contexts = contexts
    this.#request = request
  }

  protected async run(): Promise<void> {
    const [before, after, schema] = await Promise.all([
      this.#readSide('before', this.#request.before),
      this.#readSide('after', this.#request.after),
      this.#loadSchema(),
    ])
    await this.#compare(before, after, schema)
  }

  async #readSide(side: 'before' | 'after', context: ContextId): Promise<ReadonlyMap<string, KubeObject>> {
    const api = this.#contexts.get(context)
    const objects = new Map<string, KubeObject>()
    const { namespaces } = this.#request
    for (const namespace of namespaces.length === 0 ? [''] : namespaces)
      await this.#readNamespace(api, namespace, objects, side)
    const { snapshotError, partialLists } = api.session.state.get()
    const { group, resource } = this.#request.resource
    const gap = snapshotError ?? partialLists?.[`${group}/${resource}`]
    if (gap) throw new AppError(gap)
    return objects
  }

  async #readNamespace(
    api: ApiClient,
    namespace: string,
    objects: Map<string, KubeObject>,
    side: 'before' | 'after',
  ): Promise<void> {
    const options = { namespace, limit: pageSize, signal: this.signal }
    for await (const page of listObjectPages(api, this.#request.resource, options)) {
      for (const object of page.items) {
        const trimmed = withoutManagedFields(object)
        objects.set(keyOf(trimmed), trimmed)
        this.#totalBytes += JSON.stringify(trimmed).length
      }
      if (objects.size > maxObjects || this.#totalBytes > maxBytes)
        throw appError(
          'invalid',
          `The comparison exceeds the limit of ${maxObjects.toLocaleString('en')} objects or ${maxBytes / 1e6} MB. Select fewer namespaces.`,
          'TooMany',
        )
      this.publish({ loadedCounts: { ...this.state.loadedCounts, [side]: objects.size } })
    }
  }

  /** Without a schema, list items are matched by name. */
  async #loadSchema(): Promise<MergeSchema> {
    const api = this.#contexts.get(this.#request.after)
    const info = api.find(this.#request.resource)
    if (info === null) return unknownSchema
    return api.schema(info.group, info.version, info.kind).then(createMergeSchema, () => unknownSchema)
  }

  async #compare(
    before: ReadonlyMap<string, KubeObject>,
    after: ReadonlyMap<string, KubeObject>,
    schema: MergeSchema,
  ): Promise<void> {
    const rows: ObjectDifference[] = []
    const counts = { same: 0, different: 0, onlyBefore: 0, onlyAfter: 0 }
    for (const key of [...new Set([...before.keys(), ...after.keys()])].sort()) {
      const row = this.#compareObject(before.get(key), after.get(key), schema)
      counts[row?.state ?? 'same']++
      if (row !== null && rows.length < maxRows) rows.push(row)
      if (backgroundSlicer.shouldYield()) await backgroundSlicer.pause()
      if (this.signal.aborted) return
    }
    this.publish({ phase: 'done', counts, rows })
  }

  #compareObject(
    before: KubeObject | undefined,
    after: KubeObject | undefined,
    schema: MergeSchema,
  ): ObjectDifference | null {
    const { namespace = '', name } = (after ?? before)?.metadata ?? { name: '' }
    const row = { namespace, name, changes: 0, fields: [] }
    if (before === undefined) return { ...row, state: 'onlyAfter' }
    if (after === undefined) return { ...row, state: 'onlyBefore' }
    const unknownValues = describeUnknownValues([before, after])
    if (unknownValues !== null) throw appError('invalid', unknownValues, 'UnknownValues')
    const changes = listChanges(compareObjects(before, after, this.#request.ignore, schema))
    if (changes.length === 0) return null
    const fields = changes.slice(0, maxFields).map(({ path }) => formatPath(path))
    return { ...row, state: 'different', changes: changes.length, fields }
  }
}

function keyOf({ metadata: { namespace = '', name } }: KubeObject): string {
  return `${namespace}|${name}`
}
