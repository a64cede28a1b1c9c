/** Loads the deployed releases, and the installed CRDs that their charts contain. */

import { type LiveView, Loader, type LoadResult, type Sources } from '#main/cluster/live/index.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import type { ChartCrd, ChartCrds } from '#shared/ipc/index.ts'
import { crdRef } from '#shared/kinds/index.ts'
import { getListError, type KubeObject, refKey } from '#shared/kube/index.ts'
import { listStoredRevisions, type StoredRevision } from './revisions.ts'
import { type HelmViewOptions, readStoredRelease } from './storage.ts'

export type ChartCrdReader = (sources: Sources, crds: readonly KubeObject[]) => ChartCrds

/** Keyed by the watched storage object, so that reopening a view does not download every release again. */
const namesCache = new WeakMap<KubeObject, readonly string[]>()

export function createChartCrdReader(options: HelmViewOptions, view: LiveView): ChartCrdReader {
  const loader = view.register(new Loader<readonly ChartCrd[]>(options.clock, view.onChange))
  const nameLoader = view.register(new Loader<readonly string[]>(options.clock, view.onChange))
  const readRelease = (
    deployed: StoredRevision,
    history: readonly StoredRevision[],
    installed: ReadonlyMap<string, unknown>,
  ): LoadResult<readonly ChartCrd[]> | undefined => {
    const key = `${refKey(deployed.storage)} ${deployed.object.metadata.resourceVersion}`
    const result = nameLoader.read(key, '', signal => loadNames(options, deployed, signal))
    if (result === undefined || 'error' in result) return result
    const names = result.value.filter(name => installed.has(name))
    if (names.length === 0) return { value: [] }
    const version = names.map(name => installed.get(name)).join()
    return loader.read(key, version, signal => compare(options, deployed, history, names, signal))
  }
  return (sources, crds) => {
    if (crds.length === 0) return { chartCrds: [], notes: [], pendingCount: 0 }
    const installed = new Map(crds.map(({ metadata }) => [metadata.name, metadata.resourceVersion]))
    const { lists, revisions } = listStoredRevisions(sources, '')
    const listError = lists.map(getListError).find(error => error !== null)
    const notes = listError ? [`CRDs were not compared with every Helm release. ${listError.message}`] : []
    const chartCrds: ChartCrd[] = []
    let pendingCount = lists.filter(({ state }) => state === 'loading').length
    for (const [release, history] of Map.groupBy(revisions, item => `${item.namespace}/${item.name}`)) {
      const deployed = history.find(({ status }) => status === 'deployed')
      if (deployed === undefined) continue
      const result = readRelease(deployed, history, installed)
      if (result === undefined) pendingCount++
      else if ('value' in result) chartCrds.push(...result.value)
      else notes.push(`The CRDs of Helm release ${release} were not checked. ${result.error.message}`)
    }
    return { chartCrds, notes, pendingCount }
  }
}

async function loadNames(
  { api, runInWorker }: HelmViewOptions,
  { object, storage }: StoredRevision,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const names =
    namesCache.get(object) ??
    (await runInWorker(signal, 'crdNames', await readStoredRelease(api, storage, signal)))
  namesCache.set(object, names)
  return names
}

async function compare(
  { api, runInWorker }: HelmViewOptions,
  { name: release, revision, storage }: StoredRevision,
  history: readonly StoredRevision[],
  names: readonly string[],
  signal: AbortSignal,
): Promise<readonly ChartCrd[]> {
  // The installed CRD most likely comes from the previous revision or the first one.
  const earlier = history.filter(item => item.revision < revision)
  const origins = earlier.filter((_, index) => index === 0 || index === earlier.length - 1)
  const inputs = await Promise.all([
    readStoredRelease(api, storage, signal),
    Promise.all(origins.map(item => readStoredRelease(api, item.storage, signal))),
    mapConcurrent(names, 4, name => api.get(crdRef(name), signal)),
  ])
  const results = await runInWorker(signal, 'compareCrds', ...inputs)
  return results.map(result => ({ ...result, release, storage }))
}
