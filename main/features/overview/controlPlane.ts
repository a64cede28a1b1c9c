import type { ApiClient } from '#main/cluster/api/index.ts'
import { CrdSummaryWatch, defineSummaryStore, LiveView } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { ConnectionCertificates } from '#main/platform/diagnostics/requestRecorder.ts'
import type { Clock } from '#shared/async/index.ts'
import type { ControlPlane, StreamSource } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type BundleDecoder, summarizeCertificates } from './certificates.ts'
import { ServerHealth } from './health.ts'

export interface ControlPlaneOptions {
  readonly watches: Watches
  readonly clock: Clock
  readonly decode: BundleDecoder
  /** The certificates of a context's connection. Null for the sample cluster and snapshots. */
  readonly getCertificates: (context: ContextId) => ConnectionCertificates | null
  /** The newest timestamp in a snapshot, in milliseconds since the epoch. Null for other contexts. */
  readonly getSnapshotTime: (context: ContextId) => number | null
}

const apiServiceKind = {
  group: 'apiregistration.k8s.io',
  kind: 'APIService',
  storeFactory: defineSummaryStore('objects', ({ object }) => object),
}
const debounceMs = 500

/** The API server's version and health checks, and the certificates that the cluster depends on. */
export function watchControlPlane(
  { watches, clock, getCertificates, getSnapshotTime, decode }: ControlPlaneOptions,
  api: ApiClient,
  notify: () => void,
): StreamSource<unknown, ControlPlane> {
  const view = new LiveView({ api, watches, clock, notify, debounceMs, isLazy: true })
  const apiServices = view.watchKind(apiServiceKind)
  const conversionCrds = view.register(new CrdSummaryWatch(view))
  const health = view.register(new ServerHealth(api, clock, view.onChange))
  return view.start(() => ({
    takenAt: getSnapshotTime(api.context),
    server: health.server,
    // A snapshot has no API server to check.
    health: getSnapshotTime(api.context) === null ? health.reports : [],
    certificates: summarizeCertificates({
      apiServices,
      conversionCrds,
      decode,
      connection: getCertificates(api.context),
    }),
  }))
}
