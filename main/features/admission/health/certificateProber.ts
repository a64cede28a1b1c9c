import type { X509Certificate } from 'node:crypto'
import type { Duplex } from 'node:stream'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { checkServingCertificate } from '#shared/admission/health/servingCertificate.ts'
import type { ServingCertificate } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Clock } from '#shared/async/index.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { describeCertificate, isTrusted, readPem } from '../bundle.ts'
import { CertificateLookup, unknownResult, type WebhookService } from './certificateLookup.ts'
import { fetchCertificateChain } from './handshake.ts'
import { findPodPort } from './podPort.ts'

/**
 * Opens a TCP connection to a Pod's port.
 * @throws AppError if the connection fails or is not permitted
 */
export type OpenPortForward = (
  session: ClusterSession,
  target: { readonly namespace: string; readonly pod: string; readonly port: number },
  signal: AbortSignal,
) => Promise<Duplex>

type ProbeResult =
  | { readonly chain: readonly X509Certificate[]; readonly pod: ObjectRef; readonly serverName: string }
  | { readonly reason: string }

/**
 * Fetches webhook serving certificates with a TLS handshake over a port forward to one Pod of each Service,
 * using the same server name as the API server. Requires the user's consent. No application data is sent.
 */
export class CertificateProber extends CertificateLookup<ProbeResult> {
  readonly #openPortForward: OpenPortForward
  protected readonly maxConcurrency = 4
  protected readonly reasons = {
    pending: 'Waiting for the TLS handshake…',
    url: 'The webhook uses a URL. Gatehouse does not connect to hosts outside the cluster.',
  }
  protected readonly evaluate = evaluateChain

  constructor(api: ApiClient, openPortForward: OpenPortForward, clock: Clock, onChange: () => void) {
    super(api, clock, onChange)
    this.#openPortForward = openPortForward
  }

  /** User-facing notes about failed probes, grouped by reason. */
  get notes(): readonly string[] {
    const servicesByReason = new Map<string, string[]>()
    for (const [service, { result }] of this.cache)
      if ('reason' in result)
        servicesByReason.set(result.reason, [...(servicesByReason.get(result.reason) ?? []), service])
    return [...servicesByReason].map(
      ([reason, [first, ...others]]) =>
        `Could not get the certificate of Service ${first}${others.length === 0 ? '' : ` and ${pluralize(others.length, 'other')}`}: ${reason}`,
    )
  }

  protected keyOf({ ref, port }: WebhookService): string {
    return `${ref.namespace}/${ref.name}:${port}`
  }

  protected async load(entry: WebhookEntry): Promise<ProbeResult> {
    const { serverName } = entry.path
    try {
      const { pod, port } = await findPodPort(this.api, entry.path, this.signal)
      const target = { namespace: pod.namespace, pod: pod.name, port }
      const stream = await this.#openPortForward(this.api.session, target, this.signal)
      return { chain: await fetchCertificateChain(stream, serverName, this.signal), pod, serverName }
    } catch (error) {
      if (isCanceled(error)) return { reason: 'The certificate check was canceled.' }
      if (!isAppError(error)) throw error
      return { reason: [error.body.message, ...(error.body.causes ?? []).slice(0, 1)].join(' ') }
    }
  }
}

function evaluateChain(result: ProbeResult, entry: WebhookEntry): ServingCertificate {
  if ('reason' in result) return unknownResult(result.reason)
  const { chain, pod, serverName } = result
  const [leaf] = chain
  if (leaf === undefined) return unknownResult('The webhook presented no certificate.')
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
