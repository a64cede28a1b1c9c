/** Lists Helm releases and their history. Watches only metadata, and decodes only the listed revisions. */

import type { ApiClient } from '#main/cluster/api/index.ts'
import { LiveView, Loader, type Sources } from '#main/cluster/live/index.ts'
import { mergeUnreadable, toLoadStatus } from '#main/cluster/model/index.ts'
import type {
  FailureReport,
  HelmDetails,
  HelmRevision,
  HelmRevisions,
  StreamSource,
} from '#shared/ipc/index.ts'
import {
  getListError,
  itemsOf,
  type KubeObject,
  type ObjectListState,
  type ObjectRef,
  refKey,
  textAt,
  timeAt,
} from '#shared/kube/index.ts'
import { readDetails } from './details.ts'
import { detectReleaseFailure, findLastDeployed, findUpgradeBlocker, isFailedOrPending } from './failure.ts'
import type { HelmViewOptions } from './storage.ts'

export interface StoredRevision
  extends Pick<HelmRevision, 'namespace' | 'name' | 'revision' | 'status' | 'storage'> {
  readonly object: KubeObject
}

function parseStoredRevision(object: KubeObject): readonly StoredRevision[] {
  const [, name, revision] = /^sh\.helm\.release\.v1\.(.+)\.v(\d{1,15})$/.exec(object.metadata.name) ?? []
  const namespace = textAt(object, 'metadata', 'namespace')
  if (name === undefined || namespace === '') return []
  const resource = { group: '', version: 'v1', resource: object.kind === 'Secret' ? 'secrets' : 'configmaps' }
  const storage = { resource, namespace, name: object.metadata.name }
  const status = textAt(object, 'metadata', 'labels', 'status') || 'unknown'
  return [{ namespace, name, revision: Number(revision), status, storage, object }]
}

/** Keeps the first item with each key. */
export function uniqueBy(
  items: readonly StoredRevision[],
  keyOf: (item: StoredRevision) => string | number,
): readonly StoredRevision[] {
  const seen = new Set<string | number>()
  return items.filter(item => !seen.has(keyOf(item)) && seen.add(keyOf(item)))
}

/** Shared across views, so that reopening the list does not download every release again. */
const caches = new WeakMap<ApiClient, Map<string, HelmDetails>>()
const maxCached = 5000

async function loadDetails(
  options: HelmViewOptions,
  storage: ObjectRef,
  version: string,
  signal: AbortSignal,
): Promise<HelmDetails> {
  const cache = caches.get(options.api) ?? new Map<string, HelmDetails>()
  caches.set(options.api, cache)
  const key = `${refKey(storage)} ${version}`
  const details = cache.get(key) ?? (await readDetails(options, storage, signal))
  if (cache.size >= maxCached) cache.clear()
  cache.set(key, details)
  return details
}

const storageKinds = ['Secret', 'ConfigMap']
const storageQuery = { labelSelector: 'owner=helm', allowPartial: true, format: 'metadata' } as const

/** Newest first. */
export function listStoredRevisions(
  sources: Sources,
  namespace: string,
): { lists: readonly ObjectListState[]; revisions: readonly StoredRevision[] } {
  const lists = storageKinds.map(kind => sources.readKind('', kind, { namespace, ...storageQuery }))
  const revisions = lists.flatMap(itemsOf).flatMap(parseStoredRevision)
  return { lists, revisions: revisions.sort((a, b) => b.revision - a.revision) }
}

interface Query {
  readonly namespace?: string
  /** Selects every revision of this release, instead of the latest revision of every release. */
  readonly name?: string
  /** Revisions that fail this filter are not downloaded. */
  readonly statusFilter?: (status: string) => boolean
}

/** Reads revisions inside a `LiveView`. */
export interface RevisionReader {
  read(
    sources: Sources,
    query: Query,
  ): { lists: readonly ObjectListState[]; revisions: readonly HelmRevision[] }
}

export function createRevisionReader(options: HelmViewOptions, view: LiveView): RevisionReader {
  const loader = view.register(new Loader<HelmDetails>(options.clock, view.onChange))
  const withDetails = (
    { object, ...stored }: StoredRevision,
    history: readonly StoredRevision[],
    sources: Sources,
  ): HelmRevision => {
    const version = `${object.metadata.uid} ${object.metadata.resourceVersion}`
    const result = loader.read(refKey(stored.storage), version, signal =>
      loadDetails(options, stored.storage, version, signal),
    )
    const details = result !== undefined && 'value' in result ? result.value : null
    const revision = {
      ...stored,
      ...(details ?? { chart: '', appVersion: '', description: '', apis: [] }),
      updatedAt: details?.updatedAt || timeAt(object, 'metadata', 'creationTimestamp'),
      isLoaded: result !== undefined,
      error: result !== undefined && 'error' in result ? result.error : null,
    }
    // Uninstalling changes the status of an old revision instead of creating a new one.
    const modifiedAt = Number(textAt(object, 'metadata', 'labels', 'modifiedAt')) * 1000
    const since = (stored.status === 'uninstalling' && modifiedAt) || revision.updatedAt
    const target = options.getCommandTarget()
    const release = { ...revision, lastDeployed: findLastDeployed(history) }
    const upgradeBlocker = findUpgradeBlocker(release, options.isSnapshot ? null : sources.servedApis, target)
    const failure = detectReleaseFailure(release, since, options.getSnapshotTime() ?? sources.now, target)
    return { ...revision, upgradeBlocker, failure }
  }
  return {
    read(sources, { namespace = '', name, statusFilter = () => true }) {
      const { lists, revisions: stored } = listStoredRevisions(sources, namespace)
      const allRevisions = stored.filter(item => name === undefined || item.name === name)
      const releaseKey = (item: StoredRevision): string => `${item.namespace}/${item.name}`
      const histories = Map.groupBy(allRevisions, releaseKey)
      const revisions = uniqueBy(allRevisions, item => (name ? item.revision : releaseKey(item)))
        .filter(({ status }) => statusFilter(status))
        .map(item => withDetails(item, histories.get(releaseKey(item)) ?? [], sources))
      return { lists, revisions }
    },
  }
}

export const staleSinceOf = (lists: readonly ObjectListState[]): number | null =>
  lists.flatMap(list => (list.state === 'known' ? (list.staleSince ?? []) : []))[0] ?? null

export function watchRevisions(options: HelmViewOptions, query: Query): StreamSource<unknown, HelmRevisions> {
  const view = new LiveView({ ...options, debounceMs: 150 })
  const { read } = createRevisionReader(options, view)
  return view.start((sources): HelmRevisions => {
    const { lists, revisions } = read(sources, query)
    const [gap] = mergeUnreadable(lists.flatMap(list => toLoadStatus('HelmRelease', list).unreadable))
    return {
      isLoading: lists.some(({ state }) => state === 'loading'),
      revisions,
      gap: lists.map(getListError).find(error => error !== null) ?? null,
      ...(gap?.readIn && { readIn: gap.readIn }),
      isStale: staleSinceOf(lists) !== null,
    }
  })
}

export function watchFailures(options: HelmViewOptions): StreamSource<unknown, FailureReport> {
  const view = new LiveView({ ...options, debounceMs: 150 })
  const { read } = createRevisionReader(options, view)
  return view.start((sources): FailureReport => {
    const { lists, revisions } = read(sources, { statusFilter: isFailedOrPending })
    const releaseError = revisions.find(({ error }) => error !== null)?.error
    return {
      failures: revisions.flatMap(({ failure, isLoaded }) => (isLoaded && failure) || []),
      complete: lists.every(({ state }) => state !== 'loading') && revisions.every(item => item.isLoaded),
      unreadable: [
        ...lists.flatMap((list, index) => toLoadStatus(storageKinds[index] ?? '', list).unreadable),
        ...(releaseError ? [{ kind: 'HelmRelease', error: releaseError }] : []),
      ],
      staleSince: staleSinceOf(lists),
    }
  })
}
