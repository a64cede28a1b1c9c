/** Streams the health and drift of a Helm revision's objects. Refetches an object when its metadata changes. */

import { LiveView, Loader, type Sources } from '#main/cluster/live/index.ts'
import type { HelmResource, HelmResources, StreamSource } from '#shared/ipc/index.ts'
import { healthOf } from '#shared/kinds/index.ts'
import {
  getListError,
  itemsOf,
  type KubeObject,
  type ObjectRef,
  parseApiVersion,
  textAt,
  toRef,
} from '#shared/kube/index.ts'
import type { ManifestObjects } from './manifest.ts'
import { type HelmViewOptions, readStoredRelease } from './storage.ts'

type LiveState = Pick<HelmResource, 'health' | 'drift'>

const loadingState: LiveState = { health: null, drift: { state: 'loading' } }
const missingState: LiveState = { health: null, drift: { state: 'missing' } }
const unknownState = (reason: string): LiveState => ({ health: null, drift: { state: 'unknown', reason } })

export function watchResources(
  options: HelmViewOptions,
  storageRef: ObjectRef,
  revealSecrets: boolean,
): StreamSource<unknown, HelmResources> {
  const { api, runInWorker, clock } = options
  const view = new LiveView({ ...options, debounceMs: 150 })
  const manifestLoader = view.register(new Loader<ManifestObjects>(clock, view.onChange))
  const stateLoader = view.register(new Loader<LiveState>(clock, view.onChange))

  const loadState = async (manifest: KubeObject, ref: ObjectRef, signal: AbortSignal): Promise<LiveState> => {
    const { apiVersion, kind } = manifest
    const live = { ...(await api.get(ref, signal)), kind }
    const { drift } =
      live.apiVersion === apiVersion
        ? { drift: await runInWorker(signal, 'drift', manifest, live, revealSecrets) }
        : unknownState(`The manifest uses ${apiVersion}, but the object is served as ${live.apiVersion}.`)
    return { health: healthOf(live), drift }
  }

  const toResource = (sources: Sources, manifest: KubeObject, index: number): HelmResource => {
    const { kind, metadata } = manifest
    const { group, version } = parseApiVersion(manifest.apiVersion)
    const versions = sources.servedApis.resources.filter(info => info.group === group && info.kind === kind)
    const info = versions.find(candidate => candidate.version === version) ?? versions[0]
    const namespace = info?.namespaced === false ? '' : textAt(metadata, 'namespace') || storageRef.namespace
    const { name } = metadata
    const ref = info && toRef(info, namespace, name)
    const getState = (): LiveState => {
      const list = sources.readKind(group, kind, { namespace, format: 'metadata' })
      if (list.state === 'loading') return loadingState
      if (list.state === 'unreadable') return unknownState(list.error.message)
      if (list.state === 'notServed' && options.isSnapshot)
        return unknownState('The snapshot does not include this kind.')
      if (list.state === 'known' && list.staleSince !== null)
        return unknownState('The connection to the cluster was lost. Gatehouse is reconnecting.')
      const listItem = itemsOf(list).find(item => item.metadata.name === name)
      const listError = getListError(list)
      if (listItem === undefined || ref === undefined)
        return listError ? unknownState(listError.message) : missingState
      const result = stateLoader.read(String(index), listItem.metadata.resourceVersion ?? '', signal =>
        loadState(manifest, ref, signal),
      )
      if (result === undefined) return loadingState
      return 'error' in result ? unknownState(result.error.message) : result.value
    }
    return { kind, namespace, name, ref: ref ?? null, ...getState() }
  }

  return view.start(sources => {
    const result = manifestLoader.read('', '', async signal =>
      runInWorker(signal, 'objects', await readStoredRelease(api, storageRef, signal)),
    )
    if (result === undefined || 'error' in result)
      return {
        isLoading: result === undefined,
        error: result?.error ?? null,
        resources: [],
        invalidDocumentCount: 0,
      }
    const { objects, invalidDocumentCount } = result.value
    const resources = objects.map((manifest, index) => toResource(sources, manifest, index))
    return { isLoading: false, error: null, resources, invalidDocumentCount }
  })
}
