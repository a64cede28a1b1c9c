import type { ApiClient } from '#main/cluster/api/index.ts'
import { ComputedState, CrdSummaryWatch, factStores, KindWatch } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { ConnectionCertificates } from '#main/platform/diagnostics/recorder.ts'
import type { Clock } from '#shared/async/index.ts'
import type { ControlPlane, OpenState } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type BundleDecoder, summarizeCertificates } from './certificates.ts'
import { ServerHealth } from './health.ts'

export interface ControlPlaneOptions {
  readonly watches: Pick<Watches, 'share'>
  readonly clock: Clock
  readonly decode: BundleDecoder
  /** The certificates of a context's connection. Null for the sample cluster and snapshots. */
  readonly getCertificates: (context: ContextId) => ConnectionCertificates | null
  /** The newest timestamp in a snapshot, in milliseconds since the epoch. Null for a cluster. */
  readonly takenAt: (context: ContextId) => number | null
}

const apiServices = {
  group: 'apiregistration.k8s.io',
  kind: 'APIService',
  stores: factStores('objects', ({ object }) => object),
}
const debounceMs = 500

/** The API server's version and health checks, and the certificates that the cluster depends on. */
export function controlPlaneView(
  { watches, clock, getCertificates, takenAt, decode }: ControlPlaneOptions,
  api: ApiClient,
  notify: () => void,
): OpenState<unknown, ControlPlane> {
  const state = new ComputedState<ControlPlane>({
    clock,
    notify,
    debounceMs,
    compute: () => ({
      takenAt: takenAt(api.context),
      server: health.server,
      // A snapshot has no API server to check.
      health: takenAt(api.context) === null ? health.reports : [],
      certificates: summarizeCertificates({
        services,
        conversions: crds,
        decode,
        observed: getCertificates(api.context),
      }),
    }),
    release: () => {
      unsubscribe()
      for (const source of [health, services, crds]) source.close()
    },
  })
  const onChange = (): void => state.invalidate()
  const services = new KindWatch({ api, watches, onChange }, apiServices)
  const crds = new CrdSummaryWatch({ api, watches, onChange })
  const health = new ServerHealth(api, clock, onChange)
  const unsubscribe = api.discovery.subscribe(() => {
    services.syncDiscovery()
    crds.syncDiscovery()
    onChange()
  })
  onChange()
  return state
}
