/** Lists the CRD conversion webhooks and aggregated API servers that the API server calls. */

import { type Sources, trackLoadingKinds } from '#main/cluster/live/index.ts'
import {
  type BackendEntry,
  type BackendInventory,
  toBackend,
} from '#shared/admission/inventory/backendHealth.ts'
import {
  at,
  fieldsOf,
  findCondition,
  isSet,
  itemsOf,
  type KubeObject,
  parseApiVersion,
  textAt,
  toSourceLoadState,
} from '#shared/kube/index.ts'
import type { BundleDecoder } from './bundle.ts'
import { readBackendHealth } from './webhooks.ts'

export function readBackends(sources: Sources, decodeCa: BundleDecoder): BackendInventory {
  return trackLoadingKinds(sources, tracked => buildInventory(tracked, decodeCa))
}

function buildInventory(sources: Sources, decodeCa: BundleDecoder): BackendInventory {
  const crds = sources.readKind('apiextensions.k8s.io', 'CustomResourceDefinition')
  const apiServices = sources.readKind('apiregistration.k8s.io', 'APIService')
  const toEntry = (type: BackendEntry['type'], object: KubeObject, clientConfig: unknown): BackendEntry => ({
    ...readBackendHealth(sources, decodeCa, toBackend(object, fieldsOf(clientConfig))),
    type,
    ref: {
      resource: { ...parseApiVersion(object.apiVersion), resource: `${object.kind.toLowerCase()}s` },
      namespace: '',
      name: object.metadata.name,
    },
    unavailableReason: getUnavailableReason(object),
  })
  return {
    sources: [
      toSourceLoadState('CustomResourceDefinition', crds),
      toSourceLoadState('APIService', apiServices),
    ],
    backends: [
      ...itemsOf(crds)
        .filter(object => textAt(object, 'spec', 'conversion', 'strategy') === 'Webhook')
        .map(object =>
          toEntry('Conversion webhook', object, at(object, 'spec', 'conversion', 'webhook', 'clientConfig')),
        ),
      ...itemsOf(apiServices)
        .filter(object => isSet(object, 'spec', 'service'))
        .map(object => toEntry('APIService', object, object.spec)),
    ],
  }
}

function getUnavailableReason(apiService: KubeObject): string | null {
  const condition = findCondition(apiService, 'Available')
  return textAt(condition, 'status') === 'False'
    ? textAt(condition, 'message') || textAt(condition, 'reason')
    : null
}
