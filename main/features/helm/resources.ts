/** The objects of a revision with their health and drift. Watches metadata, and reads an object when it changes. */

import { liveView, type Sources } from '#main/cluster/live/index.ts'
import type { HelmResource, HelmResources, OpenState } from '#shared/ipc/index.ts'
import { healthOf } from '#shared/kinds/index.ts'
import {
  gapOf,
  itemsOf,
  type KubeObject,
  type ObjectRef,
  parseApiVersion,
  textAt,
} from '#shared/kube/index.ts'
import { Loader } from './loader.ts'
import type { ManifestObjects } from './manifest.ts'
import { readStored, type ViewSetup } from './storage.ts'

type LiveState = Pick<HelmResource, 'health' | 'drift'>

const loading: LiveState = { health: null, drift: { state: 'loading' } }
const missing: LiveState = { health: null, drift: { state: 'missing' } }
const unknown = (reason: string): LiveState => ({ health: null, drift: { state: 'unknown', reason } })

export function watchResources(
  setup: ViewSetup,
  storage: ObjectRef,
  reveal: boolean,
): OpenState<unknown, HelmResources> {
  const { api, run, clock } = setup
  const manifests = new Loader<ManifestObjects>(clock)
  const states = new Loader<LiveState>(clock)

  const loadState = async (manifest: KubeObject, ref: ObjectRef, signal: AbortSignal): Promise<LiveState> => {
    const { apiVersion, kind } = manifest
    const live = { ...(await api.get(ref, signal)), kind }
    const { drift } =
      live.apiVersion === apiVersion
        ? { drift: await run(signal, 'drift', manifest, live, reveal) }
        : unknown(`The manifest uses ${apiVersion}, but the object is served as ${live.apiVersion}.`)
    return { health: healthOf(live), drift }
  }

  const resourceOf = (sources: Sources, manifest: KubeObject, index: number): HelmResource => {
    const { kind, metadata } = manifest
    const { group, version } = parseApiVersion(manifest.apiVersion)
    const versions = sources.served.resources.filter(info => info.group === group && info.kind === kind)
    const info = versions.find(each => each.version === version) ?? versions[0]
    const namespace = info?.namespaced === false ? '' : textAt(metadata, 'namespace') || storage.namespace
    const { name } = metadata
    const ref = info && {
      resource: { group, version: info.version, resource: info.resource },
      namespace,
      name,
    }
    const stateOf = (): LiveState => {
      const list = sources.readKind(group, kind, { namespace, form: 'metadata' })
      if (list.state === 'loading') return loading
      if (list.state === 'unreadable') return unknown(list.error.message)
      if (list.state === 'notServed' && setup.isSnapshot)
        return unknown('The snapshot does not include this kind.')
      if (list.state === 'known' && list.staleSince !== null)
        return unknown('The connection to the cluster was lost. Gatehouse is reconnecting.')
      const listed = itemsOf(list).find(item => item.metadata.name === name)
      const gap = gapOf(list)
      if (listed === undefined || ref === undefined) return gap ? unknown(gap.message) : missing
      const loaded = states.read(String(index), listed.metadata.resourceVersion ?? '', signal =>
        loadState(manifest, ref, signal),
      )
      return loaded === undefined ? loading : 'error' in loaded ? unknown(loaded.error.message) : loaded.value
    }
    return { kind, namespace, name, ref: ref ?? null, ...stateOf() }
  }

  return liveView({
    ...setup,
    gather: 150,
    attach(changed) {
      const stops = [manifests.attach(changed), states.attach(changed)]
      return () => {
        for (const stop of stops) stop()
      }
    },
    compute(sources) {
      const loaded = manifests.read('', '', async signal =>
        run(signal, 'objects', await readStored(api, storage, signal)),
      )
      if (loaded === undefined || 'error' in loaded)
        return {
          isLoading: loaded === undefined,
          error: loaded?.error ?? null,
          resources: [],
          invalidDocuments: 0,
        }
      const { objects, invalidDocuments } = loaded.value
      const resources = objects.map((manifest, index) => resourceOf(sources, manifest, index))
      return { isLoading: false, error: null, resources, invalidDocuments }
    },
  })
}
