import { setImmediate } from 'node:timers/promises'
import { type ApiClient, getJson } from '#main/cluster/api/index.ts'
import { mapConcurrent, Observable, type ReadonlyObservable } from '#shared/async/index.ts'
import { AppError, isAppError } from '#shared/errors/index.ts'
import type { ApiCatalog, ApiOperation, ApiOperationSummary } from '#shared/ipc/index.ts'
import { compareNames, fieldsOf, listOf, stringOf } from '#shared/kube/index.ts'
import { getDiscoveredOperations, getNonResourceOperations } from './discoveryOperations.ts'
import { httpMethods, parseOperations } from './operations.ts'

/** Each document is several MB, and the server generates them on demand. */
const maxConcurrency = 3

type Failure = ApiCatalog['failures'][number]
type LoadedDocument = { readonly url: string; readonly operations: readonly ApiOperation[] }

/** A server's operation catalog. Built from discovery first, then refined as the OpenAPI documents load. */
export class ApiCatalogLoader {
  readonly #api: ApiClient
  readonly #abortController = new AbortController()
  readonly #catalog = new Observable<ApiCatalog>({ operations: [], failures: [], pendingCount: 1 })
  /** Keyed by document name, such as `apis/apps/v1`. The URL includes the document's hash. */
  readonly #documents = new Map<string, LoadedDocument>()
  readonly #unsubscribe: () => void
  #failures: readonly Failure[] = []
  #operations: ReadonlyMap<string, ApiOperation> = new Map()
  #rootPaths: readonly string[] = []
  #pendingCount = 1
  #loading: Promise<void> | null = null
  #isOutdated = false

  constructor(api: ApiClient) {
    this.#api = api
    this.#unsubscribe = api.discovery.subscribe(() => this.#onDiscovery())
    if (api.discovery.get().readAt > 0) this.#onDiscovery()
  }

  get catalog(): ReadonlyObservable<ApiCatalog> {
    return this.#catalog
  }

  /** @throws AppError `gone` if the server has no such operation */
  async operation(id: string): Promise<ApiOperation> {
    // A deep link can request an operation before the first discovery has finished.
    if (this.#api.discovery.get().readAt === 0) await this.#api.refreshDiscovery()
    if (!this.#operations.has(id) || this.#pendingCount > 0) await this.#loading
    const operation = this.#operations.get(id)
    if (operation !== undefined) return operation
    throw new AppError({
      kind: 'gone',
      context: this.#api.context,
      resource: id,
      message: `The API server does not support the operation ${id}.`,
    })
  }

  close(): void {
    this.#unsubscribe()
    this.#abortController.abort()
  }

  #onDiscovery(): void {
    this.#rebuildCatalog()
    if (this.#loading !== null) {
      this.#isOutdated = true
      return
    }
    this.#loading = this.#loadUntilCurrent().finally(() => {
      this.#loading = null
    })
  }

  async #loadUntilCurrent(): Promise<void> {
    do {
      this.#isOutdated = false
      await this.#loadDocuments()
    } while (this.#isOutdated && !this.#abortController.signal.aborted)
  }

  async #loadDocuments(): Promise<void> {
    const failures: Failure[] = []
    const recordFailure = (document: string, error: unknown): void => {
      if (!isAppError(error)) throw error
      if (!this.#abortController.signal.aborted) failures.push({ document, error: error.body })
    }
    const [index, rootDocument] = await Promise.all([
      this.#fetchJson('/openapi/v3').catch(error => recordFailure('openapi/v3', error)),
      // Most users cannot read `/`, so fall back to the well-known paths.
      this.#fetchJson('/').catch(() => undefined),
    ])
    this.#rootPaths = listOf(fieldsOf(rootDocument).paths).filter(path => typeof path === 'string')
    const documentUrls = Object.entries(fieldsOf(fieldsOf(index).paths)).map(
      ([name, entry]) => [name, stringOf(fieldsOf(entry).serverRelativeURL)] as const,
    )
    for (const name of this.#documents.keys()) {
      if (!documentUrls.some(([servedName]) => servedName === name)) this.#documents.delete(name)
    }
    const queue = documentUrls.filter(([name, url]) => url !== '' && this.#documents.get(name)?.url !== url)
    this.#pendingCount = queue.length
    await mapConcurrent(queue, maxConcurrency, async ([name, url]) => {
      if (this.#abortController.signal.aborted) return
      await this.#loadDocument(name, url).catch(error => recordFailure(name, error))
      if (--this.#pendingCount % 8 === 0) this.#rebuildCatalog()
    })
    this.#failures = failures
    this.#pendingCount = 0
    this.#rebuildCatalog()
  }

  async #loadDocument(name: string, url: string): Promise<void> {
    const document = await this.#fetchJson(url)
    // Yield between parsing and processing, since each document is several MB.
    await setImmediate()
    this.#documents.set(name, { url, operations: parseOperations(document) })
  }

  #fetchJson(url: string): Promise<unknown> {
    return getJson(this.#api, url, 'load the OpenAPI documents', this.#abortController.signal)
  }

  /** OpenAPI operations take precedence over those derived from discovery. */
  #rebuildCatalog(): void {
    if (this.#abortController.signal.aborted) return
    const byKey = new Map<string, ApiOperation>()
    const add = (operation: ApiOperation): void => {
      const key = `${operation.method} ${operation.path.replace(/\/$/, '')}`
      if (!byKey.has(key)) byKey.set(key, operation)
    }
    for (const { operations } of this.#documents.values()) for (const entry of operations) add(entry)
    for (const info of this.#api.discovery.get().resources)
      for (const entry of getDiscoveredOperations(info)) add(entry)
    for (const entry of getNonResourceOperations(this.#rootPaths)) add(entry)
    const operations = [...byKey.values()].sort(compareOperations)
    this.#operations = new Map(operations.map(entry => [entry.id, entry]))
    this.#catalog.set({
      operations: operations.map(toSummary),
      failures: this.#failures,
      pendingCount: this.#pendingCount,
    })
  }
}

function toSummary(operation: ApiOperation): ApiOperationSummary {
  const { id, method, path, action, group, version, resource, subresource, kind } = operation
  return { id, method, path, action, group, version, resource, subresource, kind }
}

function compareOperations(a: ApiOperation, b: ApiOperation): number {
  return compareNames(a.path, b.path) || httpMethods.indexOf(a.method) - httpMethods.indexOf(b.method)
}
