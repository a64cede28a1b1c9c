import type { ApiClient } from '#main/cluster/api/index.ts'
import { maxFallbackNamespaces } from '#main/cluster/live/index.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { errorBody, isNotInSnapshot } from '#shared/errors/index.ts'
import type { Contract, ParamsOf, SkippedResource } from '#shared/ipc/index.ts'
import { formatGroupResource, type ResourceInfo } from '#shared/kube/index.ts'
import { type EntryGroup, getSearchableKinds, groupEntries } from './kinds.ts'
import { listMetadata } from './list.ts'

export type SearchScope = Pick<ParamsOf<Contract['search.objects']>, 'namespaces' | 'kind'>
type SkipReason = Pick<SkippedResource, 'code' | 'reason'>

const maxParallelLists = 6
export const maxIndexedObjects = 250_000

interface RefreshState {
  readonly controller: AbortController
  readonly pending: Set<ResourceInfo>
  readonly skipped: SkippedResource[]
  objectCount: number
}

/** The names and labels of the objects in one context. */
export class ContextIndex {
  readonly api: ApiClient
  readonly #scope: SearchScope
  readonly #onChange: () => void
  readonly #groups = new Map<string, readonly EntryGroup[]>()
  #refresh: RefreshState | null = null

  constructor(api: ApiClient, scope: SearchScope, onChange: () => void) {
    this.api = api
    this.#scope = scope
    this.#onChange = onChange
  }

  get groups(): readonly EntryGroup[] {
    return [...this.#groups.values()].flat()
  }

  /** Kinds that the latest refresh has not finished. */
  get pending(): readonly ResourceInfo[] {
    return [...(this.#refresh?.pending ?? [])]
  }

  get skipped(): readonly SkippedResource[] {
    return this.#refresh?.skipped ?? []
  }

  /** Lists every kind again. A kind keeps its old entries until its new list is complete. */
  refresh(): void {
    this.stop()
    const { resources, failures } = this.api.discovery.get()
    const { namespaces, kind } = this.#scope
    const kinds = getSearchableKinds(resources)
      .filter(info => namespaces.length === 0 || info.namespaced)
      .filter(info => kind === null || (info.group === kind.group && info.kind === kind.kind))
    const servedNames = new Set(kinds.map(formatGroupResource))
    for (const name of this.#groups.keys()) if (!servedNames.has(name)) this.#groups.delete(name)
    const skipped = failures.map(
      ({ groupVersion, error }): SkippedResource => ({
        context: this.api.context,
        resource: groupVersion,
        code: 'failed',
        reason: error.message,
      }),
    )
    const { context, snapshotError } = this.api.session.state.get()
    if (snapshotError) skipped.push({ context, resource: '*', code: 'failed', reason: snapshotError.message })
    const refresh = { controller: new AbortController(), pending: new Set(kinds), skipped, objectCount: 0 }
    this.#refresh = refresh
    void mapConcurrent(kinds, maxParallelLists, info => this.#load(info, refresh))
  }

  /** Cancels the requests of a running refresh. */
  stop(): void {
    this.#refresh?.controller.abort()
  }

  async #load(info: ResourceInfo, refresh: RefreshState): Promise<void> {
    const { signal } = refresh.controller
    if (signal.aborted) return
    const resource = formatGroupResource(info)
    const groups: EntryGroup[] = []
    // On the first load, each page is searchable as soon as it arrives.
    if (!this.#groups.has(resource)) this.#groups.set(resource, groups)
    const skipReason = await this.#listWithFallback(info, groups, refresh)
    if (signal.aborted) return
    this.#groups.set(resource, groups)
    if (skipReason !== null) refresh.skipped.push({ context: this.api.context, resource, ...skipReason })
    refresh.pending.delete(info)
    this.#onChange()
  }

  /**
   * Lists one kind, falling back to individual namespaces if the cluster-wide list is forbidden. Returns null
   * if the list is complete.
   */
  async #listWithFallback(
    info: ResourceInfo,
    groups: EntryGroup[],
    refresh: RefreshState,
  ): Promise<SkipReason | null> {
    let { namespaces } = this.#scope
    let skipReason: SkipReason | null = null
    if (namespaces.length === 0) {
      skipReason = await this.#list(info, '', groups, refresh)
      if (skipReason?.code !== 'forbidden' || !info.namespaced) return skipReason
      namespaces = this.api.session.knownNamespaces().slice(0, maxFallbackNamespaces)
    }
    const readable: string[] = []
    for (const namespace of namespaces) {
      const result = await this.#list(info, namespace, groups, refresh)
      if (result === null) readable.push(namespace)
      else if (result.code !== 'forbidden') return result
      skipReason ??= result
    }
    if (skipReason === null || readable.length === 0) return skipReason
    return {
      code: 'partial',
      reason: `Searched only in ${readable.join(', ')}. Other namespaces are forbidden.`,
    }
  }

  async #list(
    info: ResourceInfo,
    namespace: string,
    groups: EntryGroup[],
    refresh: RefreshState,
  ): Promise<SkipReason | null> {
    if (refresh.objectCount > maxIndexedObjects) return overLimitReason
    const seenHelmReleases = new Set<string>()
    try {
      for await (const entries of listMetadata(this.api, info, namespace, refresh.controller.signal)) {
        refresh.objectCount += entries.length
        if (refresh.objectCount > maxIndexedObjects) return overLimitReason
        groups.push(...groupEntries(info, entries, seenHelmReleases))
        this.#onChange()
      }
      return null
    } catch (error) {
      const body = errorBody(error)
      if (isNotInSnapshot(body)) return { code: 'notInSnapshot', reason: body.message }
      // The kind was removed after discovery, so it has no objects.
      if (body.status === 404 && body.reason === 'NotFound') return null
      return { code: body.kind === 'denied' ? 'forbidden' : 'failed', reason: body.message }
    }
  }
}

const overLimitReason: SkipReason = {
  code: 'limit',
  reason: `Search reads at most ${maxIndexedObjects.toLocaleString('en')} objects per context. The search command of the CLI can search one namespace with -n.`,
}
