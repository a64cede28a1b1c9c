import type { X509Certificate } from 'node:crypto'
import type { Duplex } from 'node:stream'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { checkServingCertificate } from '#shared/admission/health/servingCertificate.ts'
import type { ServingCertificate } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Clock } from '#shared/async/index.ts'
import { appError, isAppError, isCanceled } from '#shared/errors/index.ts'
import { findServicePort, resolveTargetPort } from '#shared/kinds/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { describeCertificate, isTrusted, readPem } from '../bundle.ts'
import { fetchCertificateChain } from './handshake.ts'

/**
 * Opens a TCP connection to a Pod's port.
 * @throws AppError if the connection fails or is not permitted
 */
export type OpenPortForward = (
  session: ClusterSession,
  target: { readonly namespace: string; readonly pod: string; readonly port: number },
  signal: AbortSignal,
) => Promise<Duplex>

const cacheTtlMs = 600_000
const maxServices = 100
const maxConcurrency = 4

type ProbeResult =
  | { readonly chain: readonly X509Certificate[]; readonly pod: ObjectRef; readonly serverName: string }
  | { readonly reason: string }

/**
 * Fetches webhook serving certificates with a TLS handshake over a port forward to one Pod of each Service,
 * using the same server name as the API server. Requires the user's consent. No application data is sent.
 */
export class CertificateProber {
  readonly #api: ApiClient
  readonly #openPortForward: OpenPortForward
  readonly #clock: Clock
  readonly #onChange: () => void
  readonly #cache = new Map<string, { readonly fetchedAt: number; readonly result: ProbeResult }>()
  readonly #queue = new Map<string, WebhookEntry>()
  readonly #abortController = new AbortController()
  readonly #running = new Set<string>()

  constructor(api: ApiClient, openPortForward: OpenPortForward, clock: Clock, onChange: () => void) {
    this.#api = api
    this.#openPortForward = openPortForward
    this.#clock = clock
    this.#onChange = onChange
  }

  /** Starts probing the Services whose result is missing or expired. */
  update(entries: readonly WebhookEntry[]): void {
    for (const entry of entries) {
      const key = getServiceKey(entry)
      if (key === '' || this.#queue.has(key)) continue
      const cached = this.#cache.get(key)
      if (cached !== undefined && this.#clock.now() - cached.fetchedAt < cacheTtlMs) continue
      if (cached === undefined && this.#cache.size + this.#queue.size >= maxServices) continue
      this.#queue.set(key, entry)
    }
    this.#drainQueue()
  }

  get pendingCount(): number {
    return this.#queue.size
  }

  get(entry: WebhookEntry): ServingCertificate {
    const key = getServiceKey(entry)
    if (key === '') return { state: 'unknown', reason: getSkipReason(entry) }
    const result = this.#cache.get(key)?.result
    if (result === undefined)
      return {
        state: 'unknown',
        reason: this.#queue.has(key)
          ? 'Waiting for the TLS handshake…'
          : 'The serving certificate was not checked because there are too many webhook Services to check.',
      }
    return 'reason' in result ? { state: 'unknown', reason: result.reason } : evaluateChain(result, entry)
  }

  /** User-facing notes about failed probes, grouped by reason. */
  get notes(): readonly string[] {
    const servicesByReason = new Map<string, string[]>()
    for (const [service, { result }] of this.#cache)
      if ('reason' in result)
        servicesByReason.set(result.reason, [...(servicesByReason.get(result.reason) ?? []), service])
    return [...servicesByReason].map(
      ([reason, [first, ...others]]) =>
        `Could not get the certificate of Service ${first}${others.length === 0 ? '' : ` and ${pluralize(others.length, 'other')}`}: ${reason}`,
    )
  }

  close(): void {
    this.#abortController.abort()
  }

  #drainQueue(): void {
    for (const [key, entry] of this.#queue) {
      if (this.#running.size >= maxConcurrency) return
      if (!this.#running.has(key)) void this.#probeAndCache(key, entry)
    }
  }

  async #probeAndCache(key: string, entry: WebhookEntry): Promise<void> {
    this.#running.add(key)
    const result = await this.#probe(entry)
    this.#running.delete(key)
    this.#queue.delete(key)
    if (this.#abortController.signal.aborted) return
    this.#cache.set(key, { fetchedAt: this.#clock.now(), result })
    this.#onChange()
    this.#drainQueue()
  }

  async #probe(entry: WebhookEntry): Promise<ProbeResult> {
    const { signal } = this.#abortController
    const { serverName } = entry.path
    try {
      const { pod, port } = await this.#resolveTarget(entry)
      const target = { namespace: pod.namespace, pod: pod.name, port }
      const stream = await this.#openPortForward(this.#api.session, target, signal)
      return { chain: await fetchCertificateChain(stream, serverName, signal), pod, serverName }
    } catch (error) {
      if (isCanceled(error)) return { reason: 'The certificate check was canceled.' }
      if (!isAppError(error)) throw error
      return { reason: [error.body.message, ...(error.body.causes ?? []).slice(0, 1)].join(' ') }
    }
  }

  /** Finds a ready Pod behind the Service and resolves the target port. */
  async #resolveTarget({ path }: WebhookEntry): Promise<{ readonly pod: ObjectRef; readonly port: number }> {
    const { service } = path
    const readyPod = service?.pods.find(({ isReady, isTerminating }) => isReady && !isTerminating)
    if (service === null || readyPod === undefined) throw appError('gone', 'The Service has no ready Pod.')
    const { signal } = this.#abortController
    const [serviceObject, pod] = await Promise.all([
      this.#api.get(service.ref, signal),
      this.#api.get(readyPod.ref, signal),
    ])
    const servicePort = findServicePort(serviceObject, String(service.port))
    const port = servicePort === null ? null : resolveTargetPort(serviceObject, servicePort, pod.spec)
    if (port === null)
      throw appError(
        'gone',
        `Service port ${service.port} does not map to a port of Pod ${readyPod.ref.name}.`,
      )
    return { pod: readyPod.ref, port }
  }
}

function getServiceKey({ path: { service } }: WebhookEntry): string {
  if (service === null || service.state !== 'exists' || service.pods.length === 0) return ''
  return `${service.ref.namespace}/${service.ref.name}:${service.port}`
}

function getSkipReason({ path: { service } }: WebhookEntry): string {
  return service === null
    ? 'The webhook uses a URL. Gatehouse does not connect to hosts outside the cluster.'
    : 'No Pods were found for the Service.'
}

function evaluateChain(
  { chain, pod, serverName }: Extract<ProbeResult, { readonly chain: unknown }>,
  entry: WebhookEntry,
): ServingCertificate {
  const [leaf] = chain
  if (leaf === undefined) return { state: 'unknown', reason: 'The webhook presented no certificate.' }
  const bundle = readPem(Buffer.from(entry.webhook.caBundle, 'base64').toString('latin1'))
  const certificate = describeCertificate(leaf)
  return {
    state: 'known',
    certificate,
    errors: checkServingCertificate(certificate, serverName, bundle.length === 0 || isTrusted(chain, bundle)),
    source: { kind: 'Pod', ref: pod },
    foundBy: `Presented by Pod ${pod.name} in a TLS handshake for ${serverName}.`,
  }
}
