import type { Sources } from '#main/cluster/live/index.ts'
import { type Backend, type BackendHealth, backendHealth } from '#shared/admission/inventory/backendHealth.ts'
import {
  type WebhookInventory,
  type WebhookSnapshot,
  webhookInventory,
} from '#shared/admission/inventory/webhookInventory.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'

const group = 'admissionregistration.k8s.io'

/** Builds the webhook inventory. Reads Services and EndpointSlices only in the webhooks' namespaces. */
export function readWebhooks(
  sources: Sources,
  decode: (caBundle: string) => CertificateBundle,
): WebhookInventory {
  return webhookInventory(webhookSnapshot(sources, decode))
}

export function webhookSnapshot(
  sources: Sources,
  decode: (caBundle: string) => CertificateBundle,
): WebhookSnapshot {
  return {
    configurations: {
      mutating: sources.readKind(group, 'MutatingWebhookConfiguration'),
      validating: sources.readKind(group, 'ValidatingWebhookConfiguration'),
    },
    namespaces: sources.readKind('', 'Namespace', { form: 'metadata' }),
    ...callSources(sources, decode),
  }
}

export function readBackend(
  sources: Sources,
  decode: (caBundle: string) => CertificateBundle,
  backend: Backend,
): BackendHealth {
  return backendHealth(backend, callSources(sources, decode))
}

function callSources(
  sources: Sources,
  decode: (caBundle: string) => CertificateBundle,
): Omit<WebhookSnapshot, 'configurations' | 'namespaces'> {
  return {
    served: sources.served,
    services: namespace => readIn(sources, '', 'Service', namespace),
    slices: namespace => readIn(sources, 'discovery.k8s.io', 'EndpointSlice', namespace),
    decode,
    now: sources.now,
  }
}

// Returns no items for an empty namespace, which `readKind` would treat as all namespaces.
function readIn(sources: Sources, kindGroup: string, kind: string, namespace: string) {
  if (namespace === '') return { state: 'known', items: [], staleSince: null } as const
  return sources.readKind(kindGroup, kind, { namespace })
}
