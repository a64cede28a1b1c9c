import { X509Certificate } from 'node:crypto'
import type { ClusterState, WebhookCall, WebhookResponse } from '#shared/apiserver/request/types.ts'
import { at, listAt, listOf } from '#shared/kube/index.ts'
import { formatTimestamp } from '../../lifecycle/deletion.ts'
import type { SnapshotStore } from '../../store/index.ts'
import { toInteger, toText } from '../../tables/index.ts'

/** Produces a simulated webhook's response. */
export type WebhookHandler = (call: WebhookCall) => WebhookResponse

const resourceByPhase = {
  mutating: 'mutatingwebhookconfigurations',
  validating: 'validatingwebhookconfigurations',
}

/**
 * Simulates webhook calls. A call fails if the Service or port is missing, no endpoint is ready, or the CA
 * bundle has expired. Otherwise the webhook's handler responds, or the request is allowed.
 * @param handlers keyed by webhook name
 * @param now milliseconds since the epoch
 */
export function createWebhookSimulator(
  store: SnapshotStore,
  handlers: ReadonlyMap<string, WebhookHandler>,
  now: number,
): ClusterState['webhookResponse'] {
  return call => {
    const resource = { group: 'admissionregistration.k8s.io', resource: resourceByPhase[call.phase] }
    const webhook = listOf(store.get(resource, '', call.configuration)?.webhooks)[call.index]
    const message = findCallError(store, webhook, now)
    if (message !== null) return { type: 'failed', message }
    return handlers.get(call.webhook)?.(call) ?? { type: 'responded', allowed: true }
  }
}

/** Returns the API server's error message if the call would fail, otherwise null. */
function findCallError(store: SnapshotStore, webhook: unknown, now: number): string | null {
  const clientConfig = at(webhook, 'clientConfig')
  const service = at(clientConfig, 'service')
  if (service === undefined) return null
  const namespace = toText(at(service, 'namespace'))
  const name = toText(at(service, 'name'))
  const port = toInteger(at(service, 'port'), 443)
  const error =
    findServiceError(store, namespace, name, port) ??
    findCaBundleError(toText(at(clientConfig, 'caBundle')), now)
  if (error === null) return null
  const timeoutSeconds = toInteger(at(webhook, 'timeoutSeconds'), 10)
  const path = toText(at(service, 'path'), '/')
  const url = `https://${name}.${namespace}.svc:${port}${path}?timeout=${timeoutSeconds}s`
  return `failed to call webhook: Post "${url}": ${error}`
}

function findServiceError(
  store: SnapshotStore,
  namespace: string,
  name: string,
  port: number,
): string | null {
  const service = store.get({ group: '', resource: 'services' }, namespace, name)
  if (service === null) return `service "${name}" not found`
  if (at(service, 'spec', 'type') === 'ExternalName') return null
  if (!listAt(service, 'spec', 'ports').some(item => at(item, 'port') === port))
    return `no service port ${port} found for service "${name}"`
  const isReady = store
    .list({ group: 'discovery.k8s.io', resource: 'endpointslices' }, namespace)
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
    .some(slice => listOf(slice.endpoints).some(item => at(item, 'conditions', 'ready') !== false))
  return isReady ? null : `no endpoints available for service "${name}"`
}

function findCaBundleError(bundle: string, now: number): string | null {
  if (bundle === '') return null
  const expiresAt = parseExpiry(bundle)
  if (expiresAt === null || expiresAt > now) return null
  return `tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time ${formatTimestamp(now)} is after ${formatTimestamp(expiresAt)}`
}

/** Returns when the bundle's first certificate expires, or null if it cannot be parsed. */
function parseExpiry(bundle: string): number | null {
  try {
    return Date.parse(new X509Certificate(Buffer.from(bundle, 'base64')).validTo)
  } catch {
    // Invalid bundles are reported separately, as findings.
    return null
  }
}
