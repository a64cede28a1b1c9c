import type { ApiClient } from '#main/cluster/api/index.ts'
import { BriefDefinitions, ComputedState, FollowedKind, factStores } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { SeenCertificates } from '#main/platform/diagnostics/recorder.ts'
import type { Clock } from '#shared/async/index.ts'
import type { ControlPlane, OpenState } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { certificateFacts, type Decode } from './certificates.ts'
import { ServerHealth } from './health.ts'

export interface ControlPlaneSetup {
  readonly watches: Pick<Watches, 'share'>
  readonly clock: Clock
  readonly decode: Decode
  /** The certificates of a context's connection. Null for the sample cluster and snapshots. */
  readonly certificatesOf: (context: ContextId) => SeenCertificates | null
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
  { watches, clock, certificatesOf, takenAt, decode }: ControlPlaneSetup,
  api: ApiClient,
  notify: () => void,
): OpenState<unknown, ControlPlane> {
  const state = new ComputedState<ControlPlane>({
    clock,
    notify,
    pause: debounceMs,
    make: () => ({
      takenAt: takenAt(api.context),
      server: health.server,
      // A snapshot has no API server to check.
      health: takenAt(api.context) === null ? health.reports : [],
      certificates: certificateFacts({ services, conversions, decode, seen: certificatesOf(api.context) }),
    }),
    release: () => {
      unsubscribe()
      for (const source of [health, services, conversions]) source.close()
    },
  })
  const changed = (): void => state.changed()
  const services = new FollowedKind({ api, watches, changed }, apiServices)
  const conversions = new BriefDefinitions({ api, watches, changed })
  const health = new ServerHealth(api, clock, changed)
  const unsubscribe = api.discovery.subscribe(() => {
    services.look()
    conversions.look()
    changed()
  })
  changed()
  return state
}
