import type { EntryFinding } from '#shared/admission/findings/types.ts'
import type { Certificate } from '#shared/admission/model/certificates.ts'
import { readClientConfig } from '#shared/admission/model/webhooks.ts'
import {
  type Fields,
  fieldsOf,
  type KubeObject,
  type ObjectRef,
  type SourceLoadState,
  stringOf,
} from '#shared/kube/index.ts'
import { resolveCallPath } from './callPath.ts'
import { checkCaBundle, checkCallPath, type WebhookTarget } from './webhookFindings.ts'
import {
  getCertificateBadge,
  getEndpointBadge,
  type StatusBadge,
  type WebhookInputs,
} from './webhookInventory.ts'

/** A conversion webhook or an aggregated API. The API server calls both like an admission webhook. */
export interface Backend {
  /** Has `service` or `url`, and `caBundle`. */
  readonly clientConfig: Fields
  readonly skipTlsVerify: boolean
  /** The object has a cert-manager CA injection annotation. */
  readonly hasCaInjection: boolean
  /** The object was never stored in a cluster, so its CA bundle may be added later. */
  readonly isFromManifest: boolean
}

export interface BackendHealth {
  readonly address: string
  readonly endpoint: StatusBadge
  readonly certificate: StatusBadge
  readonly certificates: readonly Certificate[]
  readonly problems: readonly EntryFinding[]
}

/** Checks the configuration and the endpoints. It does not call the backend. */
export function checkBackendHealth(
  backend: Backend,
  sources: Omit<WebhookInputs, 'configurations' | 'namespaces'>,
  consequence = 'Requests that need it fail.',
): BackendHealth {
  const { clientConfig, skipTlsVerify, isFromManifest } = backend
  const target = toWebhookTarget(backend, consequence)
  const caBundle = stringOf(clientConfig.caBundle).trim()
  const bundle = caBundle === '' ? null : sources.decodeCaBundle(caBundle)
  const canBeInjectedLater = sources.servedApis.mayLackCrds === true && isFromManifest
  const callPath = resolveCallPath(target, sources)
  return {
    address: callPath.address,
    endpoint: getEndpointBadge(callPath),
    certificate: skipTlsVerify
      ? { tone: 'warning', label: 'not verified' }
      : getCertificateBadge(target, bundle, sources.now, canBeInjectedLater),
    certificates: bundle?.certificates ?? [],
    problems: [
      ...checkCallPath(target, callPath),
      ...(skipTlsVerify ? [] : checkCaBundle(target, bundle, sources.now, canBeInjectedLater)),
    ],
  }
}

/** @param client a webhook's `clientConfig`, or the spec of an APIService */
export function toBackend({ metadata }: KubeObject, client: Fields): Backend {
  const { service = null, url = null, caBundle = null } = client
  return {
    clientConfig: { service, url, caBundle },
    skipTlsVerify: client.insecureSkipTLSVerify === true,
    hasCaInjection: Object.keys(fieldsOf(metadata.annotations)).some(key =>
      key.startsWith('cert-manager.io/inject-'),
    ),
    isFromManifest: metadata.creationTimestamp === undefined,
  }
}

export interface BackendEntry extends BackendHealth {
  readonly type: 'Conversion webhook' | 'APIService'
  /** The CRD or the APIService. */
  readonly ref: ObjectRef
  /** The message of an APIService's Available condition if it is False. */
  readonly unavailableReason: string | null
}

export interface BackendInventory {
  readonly sources: readonly SourceLoadState[]
  readonly backends: readonly BackendEntry[]
}

export const toWebhookTarget = (backend: Backend, consequence: string): WebhookTarget => ({
  client: readClientConfig(backend.clientConfig),
  caInjector: backend.hasCaInjection ? 'cert-manager' : '',
  failurePolicy: { value: 'Fail', isExplicit: true },
  reviewVersions: { value: ['v1'], isExplicit: true },
  consequence,
})
