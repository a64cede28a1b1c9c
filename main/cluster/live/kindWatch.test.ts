import { expect, it } from 'vitest'
import { Observable } from '#shared/async/index.ts'
import { KindWatch } from './kindWatch.ts'

const info = { group: '', version: 'v1', resource: 'pods', kind: 'Pod', namespaced: true }
const forbidden = { kind: 'denied', message: 'pods is forbidden' }
const outage = { kind: 'serverFault', message: 'etcd is unavailable' }
const live = { phase: 'live' }
const stale = { phase: 'stale', since: 5, reason: outage }

/** The status of Pods for a user who can list them only in these namespaces. */
function getStatus(phases: Record<string, object>) {
  const denied = { phase: 'denied', error: forbidden, readableNamespaces: Object.keys(phases) }
  const api = { discovery: new Observable({}), findKind: () => info, session: { state: new Observable({}) } }
  const share = (_api: unknown, { namespace }: { namespace: string }) => ({
    phase: new Observable(phases[namespace] ?? denied),
    isSynced: namespace !== '',
    store: new Observable({}),
  })
  const options = { api, watches: { share }, onChange: () => undefined }
  return new KindWatch(options as never, { group: '', kind: 'Pod' } as never).getStatus()
}

it.each([
  [
    { shop: live, labs: live },
    { state: 'live', error: forbidden, namespaces: ['labs', 'shop'] },
  ],
  [
    { shop: live, labs: stale },
    { state: 'live', error: outage, namespaces: ['shop'] },
  ],
  [{ shop: stale }, { state: 'stale', since: 5, error: outage, namespaces: ['shop'] }],
])('never reports a stale namespace as live: %j', (phases, expected) => {
  const status = getStatus(phases)
  expect({ ...status, namespaces: status.namespaces.toSorted() }).toMatchObject(expected)
})
