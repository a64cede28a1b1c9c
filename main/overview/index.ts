/**
 * Data for Overview: counts of nodes and workloads by state, and the API server's version, health
 * checks and certificates. Only a few fields of each object are kept.
 */
import type { HandlersOf } from '../../shared/ipc/index.ts'
import type { OpenContexts } from '../api/index.ts'
import { factStores } from '../live/index.ts'
import { type Decode, readBundle } from './certificates.ts'
import { type ControlPlaneSetup, controlPlaneView } from './controlPlane.ts'
import { tlsSecrets } from './tlsSecrets.ts'
import { inventoryView } from './view.ts'

interface OverviewSetup extends ControlPlaneSetup {
  readonly contexts: OpenContexts
  readonly decode: Decode
}

export function createOverview(setup: OverviewSetup): HandlersOf<'overview'> {
  const { contexts, decode } = setup
  const bundles = {
    services: factStores('objects', readBundle(decode, 'spec')),
    conversions: factStores('objects', readBundle(decode, 'spec', 'conversion', 'webhook', 'clientConfig')),
  }
  return {
    'overview.view': ({ context }, notify) => inventoryView(setup, contexts.get(context), notify),
    'overview.controlPlane': ({ context }, notify) =>
      controlPlaneView(setup, bundles, contexts.get(context), notify),
    'overview.tlsSecrets': ({ context }, signal) => tlsSecrets(contexts.get(context), signal),
  }
}
