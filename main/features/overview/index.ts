/**
 * Data for Overview: counts of nodes and workloads by state, and the API server's version, health
 * checks and certificates. Only a few fields of each object are kept.
 */

import type { OpenContexts } from '#main/cluster/api/index.ts'
import { mapStream, type StreamFactory, shareStream } from '#main/cluster/live/index.ts'
import type { FailureReport, HandlersOf } from '#shared/ipc/index.ts'
import { type ControlPlaneOptions, watchControlPlane } from './controlPlane.ts'
import { getControlPlaneFailures } from './failures.ts'
import { watchInventory } from './inventory.ts'
import { listTlsCertificates } from './tlsSecrets.ts'

interface OverviewOptions extends ControlPlaneOptions {
  readonly contexts: OpenContexts
}

export function createOverview(options: OverviewOptions): {
  readonly handlers: HandlersOf<'overview'>
  readonly failures: StreamFactory<never, FailureReport>
} {
  const { contexts, clock } = options
  const openControlPlaneStream = shareStream((api, notify) => watchControlPlane(options, api, notify))
  const handlers: HandlersOf<'overview'> = {
    'overview.view': ({ context, namespaces }, notify) =>
      watchInventory(options, contexts.get(context), notify, namespaces),
    'overview.controlPlane': ({ context }, notify) => openControlPlaneStream(contexts.get(context), notify),
    'overview.tlsSecrets': ({ context }, signal) => listTlsCertificates(contexts.get(context), signal),
  }
  return {
    handlers,
    failures: (api, notify) =>
      mapStream(openControlPlaneStream(api, notify), value => getControlPlaneFailures(value, clock.now())),
  }
}
