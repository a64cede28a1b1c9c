import { randomBytes } from 'node:crypto'
import { type LiveView, Loader, type Sources } from '#main/cluster/live/index.ts'
import {
  type Fields,
  getListError,
  type KubeObject,
  type ObjectListState,
  refKey,
} from '#shared/kube/index.ts'
import { listStoredRevisions, staleSinceOf, uniqueBy } from './revisions.ts'
import { type HelmViewOptions, readStoredRelease } from './storage.ts'

/** Random for each process, so that fingerprints can be compared between clusters but reveal no values. */
const fingerprintKey = randomBytes(32)

/** Lists installed releases as `HelmRelease` objects. One that could not be decoded has `error` instead of `spec`. */
export function createComparableReader(
  { api, clock, runInWorker }: HelmViewOptions,
  view: LiveView,
): (sources: Sources) => ObjectListState {
  const loader = view.register(new Loader<Fields>(clock, view.onChange))
  return sources => {
    const { lists, revisions } = listStoredRevisions(sources, '')
    if (lists.some(({ state }) => state === 'loading')) return { state: 'loading' }
    const items = uniqueBy(revisions, ({ namespace, name }) => `${namespace}/${name}`)
      .filter(({ status }) => status !== 'uninstalled')
      .map(({ namespace, name, status, storage, object }): KubeObject => {
        const result = loader.read(refKey(storage), String(object.metadata.uid), async signal =>
          runInWorker(signal, 'effect', await readStoredRelease(api, storage, signal), fingerprintKey),
        )
        const content =
          result &&
          ('value' in result ? { spec: { ...result.value, status } } : { error: result.error.message })
        return { apiVersion: '', kind: 'HelmRelease', metadata: { namespace, name }, ...content }
      })
    const partialError = lists.map(getListError).find(error => error !== null)
    return { state: 'known', items, staleSince: staleSinceOf(lists), ...(partialError && { partialError }) }
  }
}
