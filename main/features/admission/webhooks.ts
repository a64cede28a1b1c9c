import { type Sources, trackLoadingKinds } from '#main/cluster/live/index.ts'
import { toServiceSources } from '#main/cluster/model/index.ts'
import {
  type Backend,
  type BackendHealth,
  checkBackendHealth,
} from '#shared/admission/inventory/backendHealth.ts'
import {
  buildWebhookInventory,
  type WebhookInputs,
  type WebhookInventory,
} from '#shared/admission/inventory/webhookInventory.ts'
import type { BundleDecoder } from './bundle.ts'

const admissionGroup = 'admissionregistration.k8s.io'

/** Builds the webhook inventory. Reads Services and EndpointSlices only in the webhooks' namespaces. */
export function readWebhooks(sources: Sources, decodeCaBundle: BundleDecoder): WebhookInventory {
  return trackLoadingKinds(sources, tracked =>
    buildWebhookInventory(readWebhookInputs(tracked, decodeCaBundle)),
  )
}

export function readWebhookInputs(sources: Sources, decodeCaBundle: BundleDecoder): WebhookInputs {
  return {
    configurations: {
      mutating: sources.readKind(admissionGroup, 'MutatingWebhookConfiguration'),
      validating: sources.readKind(admissionGroup, 'ValidatingWebhookConfiguration'),
    },
    namespaces: sources.readKind('', 'Namespace', { format: 'metadata' }),
    ...createBackendSources(sources, decodeCaBundle),
  }
}

export function readBackendHealth(
  sources: Sources,
  decodeCaBundle: BundleDecoder,
  backend: Backend,
): BackendHealth {
  return checkBackendHealth(backend, createBackendSources(sources, decodeCaBundle))
}

function createBackendSources(
  sources: Sources,
  decodeCaBundle: BundleDecoder,
): Omit<WebhookInputs, 'configurations' | 'namespaces'> {
  return {
    servedApis: sources.servedApis,
    ...toServiceSources(sources),
    decodeCaBundle,
    now: sources.now,
  }
}
