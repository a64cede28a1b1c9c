import type { Sources } from '#main/cluster/live/index.ts'
import {
  type Backend,
  type BackendHealth,
  checkBackendHealth,
} from '#shared/admission/inventory/backendHealth.ts'
import {
  buildWebhookInventory,
  type WebhookInventory,
  type WebhookSnapshot,
} from '#shared/admission/inventory/webhookInventory.ts'
import type { BundleDecoder } from './bundle.ts'

const group = 'admissionregistration.k8s.io'

/** Builds the webhook inventory. Reads Services and EndpointSlices only in the webhooks' namespaces. */
export function readWebhooks(sources: Sources, decode: BundleDecoder): WebhookInventory {
  return buildWebhookInventory(readWebhookSnapshot(sources, decode))
}

export function readWebhookSnapshot(sources: Sources, decode: BundleDecoder): WebhookSnapshot {
  return {
    configurations: {
      mutating: sources.readKind(group, 'MutatingWebhookConfiguration'),
      validating: sources.readKind(group, 'ValidatingWebhookConfiguration'),
    },
    namespaces: sources.readKind('', 'Namespace', { format: 'metadata' }),
    ...createBackendSources(sources, decode),
  }
}

export function readBackend(sources: Sources, decode: BundleDecoder, backend: Backend): BackendHealth {
  return checkBackendHealth(backend, createBackendSources(sources, decode))
}

function createBackendSources(
  sources: Sources,
  decode: BundleDecoder,
): Omit<WebhookSnapshot, 'configurations' | 'namespaces'> {
  return {
    served: sources.served,
    services: namespace => readInNamespace(sources, '', 'Service', namespace),
    slices: namespace => readInNamespace(sources, 'discovery.k8s.io', 'EndpointSlice', namespace),
    decode,
    now: sources.now,
  }
}

// Returns no items for an empty namespace, which `readKind` would treat as all namespaces.
function readInNamespace(sources: Sources, kindGroup: string, kind: string, namespace: string) {
  if (namespace === '') return { state: 'known', items: [], staleSince: null } as const
  return sources.readKind(kindGroup, kind, { namespace })
}
