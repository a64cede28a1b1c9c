/** The release list and a release's history: watches metadata only, then decodes the revisions that it shows. */

import type { ApiClient } from '#main/cluster/api/index.ts'
import { liveView, type Sources } from '#main/cluster/live/index.ts'
import type { FailureReport, HelmDetails, HelmRevision, HelmRevisions, OpenState } from '#shared/ipc/index.ts'
import {
  gapOf,
  itemsOf,
  type Known,
  type KubeObject,
  type ObjectRef,
  refKey,
  textAt,
  timeAt,
} from '#shared/kube/index.ts'
import { failureOf, mayBeFailing, upgradeBlockerOf } from './failure.ts'
import { Loader } from './loader.ts'
import { readStored, type ViewSetup } from './storage.ts'

interface Stored extends Pick<HelmRevision, 'namespace' | 'name' | 'revision' | 'status' | 'storage'> {
  readonly object: KubeObject
}

function storedRevision(object: KubeObject): readonly Stored[] {
  const [, name, revision] = /^sh\.helm\.release\.v1\.(.+)\.v(\d{1,15})$/.exec(object.metadata.name) ?? []
  const namespace = textAt(object, 'metadata', 'namespace')
  if (name === undefined || namespace === '') return []
  const resource = { group: '', version: 'v1', resource: object.kind === 'Secret' ? 'secrets' : 'configmaps' }
  const storage = { resource, namespace, name: object.metadata.name }
  const status = textAt(object, 'metadata', 'labels', 'status') || 'unknown'
  return [{ namespace, name, revision: Number(revision), status, storage, object }]
}

/** Keeps the first item with each key. */
function unique(items: readonly Stored[], keyOf: (item: Stored) => string | number): readonly Stored[] {
  const seen = new Set<string | number>()
  return items.filter(item => !seen.has(keyOf(item)) && seen.add(keyOf(item)))
}

/** Outlives the views, so that returning to the list does not download every release again. */
const caches = new WeakMap<ApiClient, Map<string, HelmDetails>>()
const maxCached = 5000

async function loadDetails(
  { api, run }: ViewSetup,
  storage: ObjectRef,
  version: string,
  signal: AbortSignal,
): Promise<HelmDetails> {
  const cache = caches.get(api) ?? new Map<string, HelmDetails>()
  caches.set(api, cache)
  const key = `${refKey(storage)} ${version}`
  const details = cache.get(key) ?? (await run(signal, 'details', await readStored(api, storage, signal)))
  if (cache.size >= maxCached) cache.clear()
  cache.set(key, details)
  return details
}

const storageKinds = ['Secret', 'ConfigMap']

interface Query {
  readonly namespace?: string
  /** Selects every revision of this release, instead of the latest revision of every release. */
  readonly name?: string
  /** Revisions with another status are not downloaded. */
  readonly hasStatus?: (status: string) => boolean
}

/** Reads revisions inside a `liveView`. */
export interface RevisionReader {
  readonly attach: (changed: () => void) => () => void
  read(sources: Sources, query: Query): { lists: readonly Known[]; revisions: readonly HelmRevision[] }
}

export function revisionReader(setup: ViewSetup): RevisionReader {
  const loader = new Loader<HelmDetails>(setup.clock)
  const withDetails = ({ object, ...stored }: Stored, sources: Sources): HelmRevision => {
    const version = `${object.metadata.uid} ${object.metadata.resourceVersion}`
    const loaded = loader.read(refKey(stored.storage), version, signal =>
      loadDetails(setup, stored.storage, version, signal),
    )
    const details = loaded !== undefined && 'value' in loaded ? loaded.value : null
    const revision = {
      ...stored,
      ...(details ?? { chart: '', appVersion: '', description: '', apis: [] }),
      updated: details?.updated || timeAt(object, 'metadata', 'creationTimestamp'),
      isLoaded: loaded !== undefined,
      error: loaded !== undefined && 'error' in loaded ? loaded.error : null,
    }
    // Uninstalling changes the status of an old revision instead of creating a new one.
    const modified = Number(textAt(object, 'metadata', 'labels', 'modifiedAt')) * 1000
    const since = (stored.status === 'uninstalling' && modified) || revision.updated
    const upgradeBlocker = upgradeBlockerOf(revision, setup.isSnapshot ? null : sources.served)
    return {
      ...revision,
      upgradeBlocker,
      failure: failureOf(revision, since, setup.takenAt() ?? sources.now),
    }
  }
  return {
    attach: changed => loader.attach(changed),
    read(sources, { namespace = '', name, hasStatus = () => true }) {
      const query = { namespace, labelSelector: 'owner=helm', allowPartial: true, form: 'metadata' } as const
      const lists = storageKinds.map(kind => sources.readKind('', kind, query))
      const all = lists
        .flatMap(itemsOf)
        .flatMap(storedRevision)
        .filter(each => name === undefined || each.name === name)
        .sort((a, b) => b.revision - a.revision)
      const revisions = unique(all, each => (name ? each.revision : `${each.namespace}/${each.name}`))
        .filter(({ status }) => hasStatus(status))
        .map(each => withDetails(each, sources))
      return { lists, revisions }
    },
  }
}

const staleSinceOf = (lists: readonly Known[]): number | null =>
  lists.flatMap(list => (list.state === 'known' ? (list.staleSince ?? []) : []))[0] ?? null

export function watchRevisions(setup: ViewSetup, query: Query): OpenState<unknown, HelmRevisions> {
  const { attach, read } = revisionReader(setup)
  const compute = (sources: Sources): HelmRevisions => {
    const { lists, revisions } = read(sources, query)
    return {
      isLoading: lists.some(({ state }) => state === 'loading'),
      revisions,
      gap: lists.map(gapOf).find(gap => gap !== null) ?? null,
      isStale: staleSinceOf(lists) !== null,
    }
  }
  return liveView({ ...setup, gather: 150, attach, compute })
}

export function watchFailures(setup: ViewSetup): OpenState<unknown, FailureReport> {
  const { attach, read } = revisionReader(setup)
  const compute = (sources: Sources): FailureReport => {
    const { lists, revisions } = read(sources, { hasStatus: mayBeFailing })
    const gaps = [
      ...lists.map((list, index) => ({ kind: storageKinds[index] ?? '', error: gapOf(list) })),
      { kind: 'HelmRelease', error: revisions.find(({ error }) => error !== null)?.error },
    ]
    return {
      failures: revisions.flatMap(({ failure, isLoaded }) => (isLoaded && failure) || []),
      complete: lists.every(({ state }) => state !== 'loading') && revisions.every(each => each.isLoaded),
      unreadable: gaps.flatMap(({ kind, error }) => (error ? [{ kind, error }] : [])),
      staleSince: staleSinceOf(lists),
    }
  }
  return liveView({ ...setup, gather: 150, attach, compute })
}
