/** Counts the objects of each CRD and finds stale managedFields. */

import { type ApiClient, listObjects, listPages } from '#main/cluster/api/index.ts'
import { type LiveView, Loader, type Sources } from '#main/cluster/live/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import { getCrdVersions } from '#shared/kinds/index.ts'
import {
  getListError,
  itemsOf,
  type KubeObject,
  listAt,
  type ObjectListState,
  type ObjectRef,
  parseApiVersion,
  type Resource,
  textAt,
  toRef,
} from '#shared/kube/index.ts'
import { chooseResource } from './list.ts'

interface StaleObject {
  readonly ref: ObjectRef
  readonly entries: readonly { readonly manager: string; readonly version: string }[]
}

export interface ObjectScan {
  readonly crd: KubeObject
  readonly count: number | null
  readonly gap: string
  readonly stale: readonly StaleObject[]
}

const pageSize = 500
const maxPages = 10
const maxWatches = 10
/** A list can hang while its conversion webhook is down. */
const pageTimeoutMs = 15_000

/** The scanner returns undefined for each CRD that is still loading. */
export function createObjectScanner(
  view: LiveView,
  clock: Clock,
  withCounts: boolean,
): (sources: Sources, crds: ObjectListState) => readonly (ObjectScan | undefined)[] {
  const { api } = view
  const loader = view.register(new Loader<ObjectScan>(clock, view.onChange))
  return (sources, crds) => {
    const { mayLackCrds: isSnapshot, assumeComplete } = sources.servedApis
    const isConnected = crds.state === 'known' && crds.staleSince === null
    const { snapshotError } = api.session.state.get()
    let watchCount = 0
    return itemsOf(crds).flatMap(crd => {
      const { name, generation, resourceVersion } = crd.metadata
      // A CRD whose spec never changed has never served another version.
      const isCountOnly = generation === 1 && !isSnapshot
      if (isCountOnly && !withCounts) return []
      const resource = chooseResource(crd)
      if (resource === null) return { crd, count: null, gap: 'No version is served.', stale: [] }
      const result = loader.read(name, `${resourceVersion} ${isConnected}`, signal =>
        scan(api, crd, resource, isCountOnly, signal),
      )
      if (result === undefined || 'error' in result) return undefined
      const { value } = result
      if (snapshotError) return { ...value, count: null, gap: snapshotError.message }
      if (isSnapshot && !assumeComplete && value.count === 0)
        return { ...value, count: null, gap: 'The snapshot includes none of these objects.' }
      // Watch a few small kinds that have a finding, so that it disappears once it is fixed.
      const isSmall = value.count !== null && value.count <= pageSize
      const info = isSmall && value.stale.length > 0 && watchCount++ < maxWatches && api.find(resource)
      const list = info ? sources.read({ info }) : null
      if (list?.state !== 'known' || getListError(list) !== null) return value
      return { crd, count: list.items.length, gap: '', stale: findStale(crd, resource, list.items) }
    })
  }
}

/** Returns errors as a gap, because the loader's retries would poll every broken API. */
async function scan(
  api: ApiClient,
  crd: KubeObject,
  resource: Resource,
  isCountOnly: boolean,
  signal: AbortSignal,
): Promise<ObjectScan> {
  const stale: StaleObject[] = []
  let readCount = 0
  let pageCount = 0
  let timeout: AbortSignal | undefined
  const pages = listPages(token => {
    timeout = AbortSignal.timeout(pageTimeoutMs)
    return listObjects(api.session, resource, {
      metadataOnly: true,
      limit: isCountOnly && token === '' ? 1 : pageSize,
      continue: token,
      signal: AbortSignal.any([signal, timeout]),
    })
  })
  try {
    for await (const page of pages) {
      stale.push(...findStale(crd, resource, page.items))
      readCount += page.items.length
      pageCount++
      if (page.continue === '') break
      const count = page.remaining === null ? null : readCount + page.remaining
      if (isCountOnly && count !== null) return { crd, count, gap: '', stale }
      if (pageCount === maxPages) {
        const gap = `Only the first ${readCount.toLocaleString('en')} objects were read.`
        return { crd, count, gap, stale }
      }
    }
    return { crd, count: readCount, gap: '', stale }
  } catch (error) {
    const { kind, message } = errorBody(error)
    const reason = kind === 'denied' ? 'No permission to list the objects at the cluster scope.' : message
    return { crd, count: null, gap: timeout?.aborted ? 'The list request timed out.' : reason, stale }
  }
}

function findStale(
  crd: KubeObject,
  resource: Resource,
  objects: readonly KubeObject[],
): readonly StaleObject[] {
  const { served } = getCrdVersions(crd)
  return objects.flatMap(({ metadata }) => {
    const entries = listAt(metadata, 'managedFields')
      .map(entry => ({ manager: textAt(entry, 'manager'), ...parseApiVersion(textAt(entry, 'apiVersion')) }))
      .filter(({ group, version }) => group === resource.group && !served.includes(version))
    return entries.length === 0
      ? []
      : { ref: toRef(resource, metadata.namespace ?? '', metadata.name), entries }
  })
}
