/** Conversion webhooks and aggregated APIs. */

import type { Sources } from '#main/cluster/live/index.ts'
import {
  type BackendEntry,
  type BackendInventory,
  backendOf,
} from '#shared/admission/inventory/backendHealth.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import {
  at,
  fieldsOf,
  isSet,
  itemsOf,
  type KubeObject,
  listAt,
  noteOf,
  parseApiVersion,
  textAt,
} from '#shared/kube/index.ts'
import { readBackend } from './webhooks.ts'

export function readBackends(
  sources: Sources,
  decode: (caBundle: string) => CertificateBundle,
): BackendInventory {
  const definitions = sources.readKind('apiextensions.k8s.io', 'CustomResourceDefinition')
  const apiServices = sources.readKind('apiregistration.k8s.io', 'APIService')
  const entryOf = (type: BackendEntry['type'], object: KubeObject, client: unknown): BackendEntry => ({
    ...readBackend(sources, decode, backendOf(object, fieldsOf(client))),
    type,
    ref: {
      resource: { ...parseApiVersion(object.apiVersion), resource: `${object.kind.toLowerCase()}s` },
      namespace: '',
      name: object.metadata.name,
    },
    unavailable: unavailability(object),
  })
  return {
    sources: [noteOf('CustomResourceDefinition', definitions), noteOf('APIService', apiServices)],
    backends: [
      ...itemsOf(definitions)
        .filter(object => textAt(object, 'spec', 'conversion', 'strategy') === 'Webhook')
        .map(object =>
          entryOf('Conversion webhook', object, at(object, 'spec', 'conversion', 'webhook', 'clientConfig')),
        ),
      ...itemsOf(apiServices)
        .filter(object => isSet(object, 'spec', 'service'))
        .map(object => entryOf('APIService', object, object.spec)),
    ],
  }
}

function unavailability(service: KubeObject): string | null {
  const condition = listAt(service, 'status', 'conditions').find(each => textAt(each, 'type') === 'Available')
  return textAt(condition, 'status') === 'False'
    ? textAt(condition, 'message') || textAt(condition, 'reason')
    : null
}
