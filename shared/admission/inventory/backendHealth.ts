import type { EntryFinding } from '#shared/admission/findings/types.ts'
import type { Certificate } from '#shared/admission/model/certificates.ts'
import { readClient } from '#shared/admission/model/webhooks.ts'
import {
  type Fields,
  fieldsOf,
  type KubeObject,
  type ObjectRef,
  type SourceNote,
  stringOf,
} from '#shared/kube/index.ts'
import { resolveCallPath } from './callPath.ts'
import { checkCaBundle, checkCallPath, type WebhookTarget } from './webhookFindings.ts'
import {
  getCertificateVerdict,
  getEndpointVerdict,
  type Verdict,
  type WebhookSnapshot,
} from './webhookInventory.ts'

/** A conversion webhook or an aggregated API. The API server calls both like an admission webhook. */
export interface Backend {
  /** Has `service` or `url`, and `caBundle`. */
  readonly clientConfig: Fields
  readonly skipTlsVerify: boolean
  /** The object has a cert-manager CA injection annotation. */
  readonly isInjected: boolean
  /** The object was never stored in a cluster, so its CA bundle may be added later. */
  readonly isManifest: boolean
}

export interface BackendHealth {
  readonly address: string
  readonly endpoint: Verdict
  readonly certificate: Verdict
  readonly certificates: readonly Certificate[]
  readonly problems: readonly EntryFinding[]
}

/** Checks the configuration and the endpoints. It does not call the backend. */
export function checkBackendHealth(
  backend: Backend,
  sources: Omit<WebhookSnapshot, 'configurations' | 'namespaces'>,
  consequence = 'Requests that need it fail.',
): BackendHealth {
  const { clientConfig, skipTlsVerify, isManifest } = backend
  const target = toWebhookTarget(backend, consequence)
  const caBundle = stringOf(clientConfig.caBundle).trim()
  const bundle = caBundle === '' ? null : sources.decode(caBundle)
  const canBeInjectedLater = sources.served.isPartial === true && isManifest
  const path = resolveCallPath(target, sources)
  return {
    address: path.address,
    endpoint: getEndpointVerdict(path),
    certificate: skipTlsVerify
      ? { tone: 'warning', label: 'not verified' }
      : getCertificateVerdict(target, bundle, sources.now, canBeInjectedLater),
    certificates: bundle?.certificates ?? [],
    problems: [
      ...checkCallPath(target, path),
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
    isInjected: Object.keys(fieldsOf(metadata.annotations)).some(key =>
      key.startsWith('cert-manager.io/inject-'),
    ),
    isManifest: metadata.creationTimestamp === undefined,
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
  readonly sources: readonly SourceNote[]
  readonly backends: readonly BackendEntry[]
}

export const toWebhookTarget = (backend: Backend, consequence: string): WebhookTarget => ({
  client: readClient(backend.clientConfig),
  caInjector: backend.isInjected ? 'cert-manager' : '',
  failurePolicy: { value: 'Fail', isExplicit: true },
  reviewVersions: { value: ['v1'], isExplicit: true },
  consequence,
})
