/**
 * Data for Overview: counts of nodes and workloads by state, and the API server's version, health
 * checks and certificates. Only a few fields of each object are kept.
 */

import type { OpenContexts } from '#main/cluster/api/index.ts'
import { mapState, type OpenFor, sharedState } from '#main/cluster/live/index.ts'
import type { FailureReport, HandlersOf } from '#shared/ipc/index.ts'
import { type ControlPlaneSetup, controlPlaneView } from './controlPlane.ts'
import { controlPlaneFailures } from './failures.ts'
import { tlsSecrets } from './tlsSecrets.ts'
import { inventoryView } from './view.ts'

interface OverviewSetup extends ControlPlaneSetup {
  readonly contexts: OpenContexts
}

export function createOverview(setup: OverviewSetup): {
  readonly handlers: HandlersOf<'overview'>
  readonly failures: OpenFor<never, FailureReport>
} {
  const { contexts } = setup
  const controlPlane = sharedState((api, notify) => controlPlaneView(setup, api, notify))
  const handlers: HandlersOf<'overview'> = {
    'overview.view': ({ context }, notify) => inventoryView(setup, contexts.get(context), notify),
    'overview.controlPlane': ({ context }, notify) => controlPlane(contexts.get(context), notify),
    'overview.tlsSecrets': ({ context }, signal) => tlsSecrets(contexts.get(context), signal),
  }
  return {
    handlers,
    failures: (api, notify) =>
      mapState(controlPlane(api, notify), value => controlPlaneFailures(value, setup.clock.now())),
  }
}
