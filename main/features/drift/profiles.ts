import { hash } from 'node:crypto'
import { LRUCache } from 'lru-cache'
import type { ApiClient } from '#main/cluster/api/index.ts'
import {
  CrdSummaryWatch,
  defineSummaryStore,
  LiveView,
  type SnapshotChecks,
  type Sources,
  type StreamFactory,
  shareStream,
  type ViewDependencies,
} from '#main/cluster/live/index.ts'
import { backgroundSlicer, nameSelector } from '#main/cluster/watch/index.ts'
import { maskSecrets } from '#main/platform/secrets/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { toOriginMetadata } from '#shared/drift/origin.ts'
import {
  buildProfile,
  createUnknownProfile,
  isSameProfile,
  type Profile,
  reduceCrd,
} from '#shared/drift/profile.ts'
import { type DriftQuery, type DriftSource, helmKind } from '#shared/drift/reader.ts'
import type { DriftInclusion } from '#shared/drift/types.ts'
import { itemsOf, type KubeObject, type ObjectListState } from '#shared/kube/index.ts'
import { watchWorkloads } from './workloadWatches.ts'

export interface ProfileDependencies extends Omit<ViewDependencies, 'contexts'>, SnapshotChecks {
  releaseReader(view: LiveView): (sources: Sources) => ObjectListState
}

/** Reducing a CRD takes longer than parsing it, and most clusters have the same ones. Keyed by a hash of the spec. */
const reducedCrds = new LRUCache<string, KubeObject>({ max: 1000 })

const crdStore = defineSummaryStore('objects', ({ object }) => {
  if (object === null) return null
  const key = hash('sha256', JSON.stringify([object.spec, Boolean(object.metadata.creationTimestamp)]))
  const reduced = reducedCrds.get(key) ?? reduceCrd(object)
  reducedCrds.set(key, reduced)
  // Parts are cached by object, so each cluster needs its own.
  return { ...reduced, metadata: { ...reduced.metadata, ...toOriginMetadata(object) } }
})

/** Above this number of parameters in a namespace, one watch of the namespace replaces the further ones. */
const maxNamedWatches = 5

/** Only the expiry of a PolicyException changes the result without a watch event. */
const refreshMs = 600_000

/** Watches what drift compares in a cluster. All comparisons of the cluster share the result. */
export function createProfileStreams(
  deps: ProfileDependencies,
  include: readonly DriftInclusion[],
): StreamFactory<unknown, { readonly profile: Profile }> {
  return shareStream((api, notify) => {
    const view = new LiveView({ ...deps, api, notify, debounceMs: 250, refreshMs })
    const crds = view.register(new CrdSummaryWatch(view, crdStore))
    const withWorkloads = include.includes('applications') ? watchWorkloads(view) : null
    const readReleases = deps.releaseReader(view)
    const maskedObjects = new WeakMap<KubeObject, KubeObject>()
    const originals = new WeakMap<KubeObject, KubeObject>()
    const mask = (object: KubeObject): KubeObject => {
      const masked = getOrCreate(maskedObjects, object, () => maskSecrets(object))
      if (masked !== object && object.kind !== 'Secret') originals.set(masked, object)
      return masked
    }
    view.register({ close: api.session.state.subscribe(view.onChange) })
    view.register({ close: () => reducedCrds.clear() })
    let latest = { profile: createUnknownProfile('Loading…', true), revision: 0 }
    let lastDiscovery = api.discovery.get()
    return view.start(async liveSources => {
      const discovery = api.discovery.get()
      const sources = deps.sourcesFor(api.context, crds.wrapSources(liveSources))
      const readObjects = createObjectReader(sources)
      const read = (query: DriftQuery): ObjectListState => {
        if (query.group === helmKind.group && query.kind === helmKind.kind) return readReleases(sources)
        if (query.isReduced && withWorkloads)
          return createObjectReader(deps.sourcesFor(api.context, withWorkloads(liveSources)))(query)
        const list = readObjects(query)
        if (list.state !== 'known') return list
        return { ...list, items: list.items.map(mask) }
      }
      const profile = await readProfile(api, include, {
        ...sources,
        read,
        getUnmasked: object => originals.get(object),
      })
      // Most watch events are status updates. The revision makes the view publish, as maps are not in its JSON.
      if (discovery !== lastDiscovery || !isSameProfile(profile, latest.profile))
        latest = { profile, revision: latest.revision + 1 }
      lastDiscovery = discovery
      return latest
    })
  })
}

async function readProfile(
  api: ApiClient,
  include: readonly DriftInclusion[],
  source: Omit<DriftSource, 'serverVersion'>,
): Promise<Profile> {
  const { phase, reason, serverVersion = '', snapshotError } = api.session.state.get()
  const { readAt, failures } = api.discovery.get()
  // The watches stay open while the connection is down.
  const profile = await backgroundSlicer.run(buildProfile({ ...source, serverVersion }, include))
  const error =
    (phase === 'ready' ? snapshotError : reason) ?? (readAt === 0 ? failures[0]?.error : undefined)
  if (error !== undefined && error !== snapshotError) return createUnknownProfile(error.message)
  if (phase !== 'ready' || readAt === 0) return createUnknownProfile('Connecting…', true)
  return error
    ? { ...profile, gaps: [...new Set([...profile.gaps, error.message])], getGap: () => error.message }
    : profile
}

function createObjectReader(sources: Sources): (query: DriftQuery) => ObjectListState {
  const namedWatches = new Map<string, Set<string>>()
  return ({ group, version = '', kind, namespace = '', name = '', labelSelector = '' }) => {
    const read = (fieldSelector: string): ObjectListState => {
      const format = kind === 'Namespace' ? 'metadata' : 'objects'
      const query = { namespace, labelSelector, fieldSelector, format, allowPartial: true } as const
      const info =
        version &&
        sources.servedApis.resources.find(
          item => item.kind === kind && item.group === group && item.version === version,
        )
      return info ? sources.read({ ...query, info }) : sources.readKind(group, kind, query)
    }
    if (name === '') return read('')
    const names = getOrCreate(namedWatches, [group, kind, namespace].join('/'), () => new Set<string>())
    if (kind === 'Secret' || names.size < maxNamedWatches) names.add(name)
    const list = names.has(name) ? read(nameSelector(name)) : read('')
    const items = itemsOf(list).filter(({ metadata }) => metadata.name === name)
    if (list.state !== 'known') return list
    // Finding the object is conclusive even if the list is partial.
    return items.length > 0 && namespace !== ''
      ? { state: 'known', items, staleSince: list.staleSince }
      : { ...list, items }
  }
}
