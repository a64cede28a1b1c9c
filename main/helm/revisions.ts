/** The release list and a release's history: watches metadata only, then decodes the revisions that it shows. */
import type { HelmDetails, HelmRevision, HelmRevisions, OpenState } from '../../shared/ipc/index.ts'
import {
  gapOf,
  itemsOf,
  type KubeObject,
  type ObjectRef,
  refKey,
  textAt,
  timeAt,
} from '../../shared/kube/index.ts'
import type { ApiClient } from '../api/index.ts'
import { liveView } from '../live/index.ts'
import { Loader } from './loader.ts'
import { readStored, type ViewSetup } from './storage.ts'

interface Stored extends Pick<HelmRevision, 'namespace' | 'name' | 'revision' | 'storage'> {
  readonly object: KubeObject
}

function storedRevision(object: KubeObject): readonly Stored[] {
  const [, name, revision] = /^sh\.helm\.release\.v1\.(.+)\.v(\d{1,15})$/.exec(object.metadata.name) ?? []
  const namespace = textAt(object, 'metadata', 'namespace')
  if (name === undefined || namespace === '') return []
  const resource = { group: '', version: 'v1', resource: object.kind === 'Secret' ? 'secrets' : 'configmaps' }
  const storage = { resource, namespace, name: object.metadata.name }
  return [{ namespace, name, revision: Number(revision), storage, object }]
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

/** @param release null for the latest revision of every release */
export function watchRevisions(
  setup: ViewSetup,
  release: { readonly namespace: string; readonly name: string } | null,
): OpenState<unknown, HelmRevisions> {
  const loader = new Loader<HelmDetails>(setup.clock)
  const withDetails = ({ object, ...stored }: Stored): HelmRevision => {
    const version = `${object.metadata.uid} ${object.metadata.resourceVersion}`
    const loaded = loader.read(refKey(stored.storage), version, signal =>
      loadDetails(setup, stored.storage, version, signal),
    )
    const details = loaded !== undefined && 'value' in loaded ? loaded.value : null
    return {
      ...stored,
      ...(details ?? { chart: '', appVersion: '', description: '' }),
      status: textAt(object, 'metadata', 'labels', 'status') || 'unknown',
      updated: details?.updated || timeAt(object, 'metadata', 'creationTimestamp'),
      isLoaded: loaded !== undefined,
      error: loaded !== undefined && 'error' in loaded ? loaded.error : null,
    }
  }
  return liveView({
    ...setup,
    gather: 150,
    attach: changed => loader.attach(changed),
    compute(sources) {
      const query = { namespace: release?.namespace ?? '', labelSelector: 'owner=helm', allowPartial: true }
      const lists = ['Secret', 'ConfigMap'].map(kind =>
        sources.readKind('', kind, { ...query, form: 'metadata' }),
      )
      const all = lists
        .flatMap(itemsOf)
        .flatMap(storedRevision)
        .sort((a, b) => b.revision - a.revision)
      const shown =
        release === null
          ? unique(all, ({ namespace, name }) => `${namespace}/${name}`)
          : unique(
              all.filter(({ name }) => name === release.name),
              ({ revision }) => revision,
            )
      return {
        isLoading: lists.some(({ state }) => state === 'loading'),
        revisions: shown.map(withDetails),
        gap: lists.map(gapOf).find(gap => gap !== null) ?? null,
        isStale: lists.some(list => list.state === 'known' && list.staleSince !== null),
      }
    },
  })
}
