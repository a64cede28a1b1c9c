import type { X509Certificate } from 'node:crypto'
import type { Duplex } from 'node:stream'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { servingFaults } from '#shared/admission/health/serving.ts'
import type { ServingCertificate } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, isAppError, isCancelled } from '#shared/errors/index.ts'
import { portBehind, portOfService } from '#shared/kinds/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { describeCertificate, readPem } from '../bundle.ts'
import { presentedChain } from './handshake.ts'
import { isTrusted } from './trust.ts'

/**
 * Opens a TCP connection to a Pod's port.
 * @throws AppError if the connection fails or is not permitted
 */
export type OpenPort = (
  session: ClusterSession,
  place: { readonly namespace: string; readonly pod: string; readonly port: number },
  signal: AbortSignal,
) => Promise<Duplex>

const askAgainAfter = 600_000
const mostServers = 100
const atOnce = 4

type Known =
  | { readonly chain: readonly X509Certificate[]; readonly pod: ObjectRef; readonly serverName: string }
  | { readonly why: string }

/**
 * Fetches webhook serving certificates with a TLS handshake over a port forward to one Pod of each Service,
 * using the same server name as the API server. Requires the user's consent. No application data is sent.
 */
export class PresentedCertificates {
  readonly #api: ApiClient
  readonly #openPort: OpenPort
  readonly #clock: Clock
  readonly #changed: () => void
  readonly #known = new Map<string, { readonly at: number; readonly known: Known }>()
  readonly #waiting = new Map<string, WebhookEntry>()
  readonly #ended = new AbortController()
  readonly #running = new Set<string>()

  constructor(api: ApiClient, openPort: OpenPort, clock: Clock, changed: () => void) {
    this.#api = api
    this.#openPort = openPort
    this.#clock = clock
    this.#changed = changed
  }

  /** Starts probing the Services whose result is missing or expired. */
  look(entries: readonly WebhookEntry[]): void {
    for (const entry of entries) {
      const key = keyOf(entry)
      if (key === '' || this.#waiting.has(key)) continue
      const asked = this.#known.get(key)
      if (asked !== undefined && this.#clock.now() - asked.at < askAgainAfter) continue
      if (asked === undefined && this.#known.size + this.#waiting.size >= mostServers) continue
      this.#waiting.set(key, entry)
    }
    this.#askNext()
  }

  get asking(): number {
    return this.#waiting.size
  }

  of(entry: WebhookEntry): ServingCertificate {
    const key = keyOf(entry)
    if (key === '') return { state: 'unknown', why: whyNotAsked(entry) }
    const known = this.#known.get(key)?.known
    if (known === undefined)
      return {
        state: 'unknown',
        why: this.#waiting.has(key)
          ? 'Waiting for the TLS handshake…'
          : 'The serving certificate was not checked because there are too many webhook Services to check.',
      }
    return 'why' in known ? { state: 'unknown', why: known.why } : judged(known, entry)
  }

  /** User-facing notes about failed probes, grouped by reason. */
  get notes(): readonly string[] {
    const services = new Map<string, string[]>()
    for (const [service, { known }] of this.#known)
      if ('why' in known) services.set(known.why, [...(services.get(known.why) ?? []), service])
    return [...services].map(
      ([why, [first, ...others]]) =>
        `Could not get the certificate of Service ${first}${others.length === 0 ? '' : ` and ${counted(others.length, 'other')}`}: ${why}`,
    )
  }

  close(): void {
    this.#ended.abort()
  }

  #askNext(): void {
    for (const [key, entry] of this.#waiting) {
      if (this.#running.size >= atOnce) return
      if (!this.#running.has(key)) void this.#find(key, entry)
    }
  }

  async #find(key: string, entry: WebhookEntry): Promise<void> {
    this.#running.add(key)
    const known = await this.#ask(entry)
    this.#running.delete(key)
    this.#waiting.delete(key)
    if (this.#ended.signal.aborted) return
    this.#known.set(key, { at: this.#clock.now(), known })
    this.#changed()
    this.#askNext()
  }

  async #ask(entry: WebhookEntry): Promise<Known> {
    const { signal } = this.#ended
    const { serverName } = entry.path
    try {
      const { pod, port } = await this.#placeOf(entry)
      const place = { namespace: pod.namespace, pod: pod.name, port }
      const stream = await this.#openPort(this.#api.session, place, signal)
      return { chain: await presentedChain(stream, serverName, signal), pod, serverName }
    } catch (error) {
      if (isCancelled(error)) return { why: 'The certificate check was canceled.' }
      if (!isAppError(error)) throw error
      return { why: [error.body.message, ...(error.body.causes ?? []).slice(0, 1)].join(' ') }
    }
  }

  /** Finds a ready Pod behind the Service and resolves the target port. */
  async #placeOf({ path }: WebhookEntry): Promise<{ readonly pod: ObjectRef; readonly port: number }> {
    const { service } = path
    const station = service?.pods.find(({ isReady, isTerminating }) => isReady && !isTerminating)
    if (service === null || station === undefined) throw refused('The Service has no ready Pod.')
    const { signal } = this.#ended
    const [object, pod] = await Promise.all([
      this.#api.get(service.ref, signal),
      this.#api.get(station.ref, signal),
    ])
    const wanted = portOfService(object, String(service.port))
    const port = wanted === null ? null : portBehind(object, wanted, pod.spec)
    if (port === null)
      throw refused(`Service port ${service.port} does not map to a port of Pod ${station.ref.name}.`)
    return { pod: station.ref, port }
  }
}

function keyOf({ path: { service } }: WebhookEntry): string {
  if (service === null || service.state !== 'exists' || service.pods.length === 0) return ''
  return `${service.ref.namespace}/${service.ref.name}:${service.port}`
}

function whyNotAsked({ path: { service } }: WebhookEntry): string {
  return service === null
    ? 'The webhook uses a URL. Gatehouse does not connect to hosts outside the cluster.'
    : 'No Pods were found for the Service.'
}

function judged(
  { chain, pod, serverName }: Extract<Known, { readonly chain: unknown }>,
  entry: WebhookEntry,
): ServingCertificate {
  const [leaf] = chain
  if (leaf === undefined) return { state: 'unknown', why: 'The webhook presented no certificate.' }
  const bundle = readPem(Buffer.from(entry.webhook.caBundle, 'base64').toString('latin1'))
  const certificate = describeCertificate(leaf)
  return {
    state: 'known',
    certificate,
    faults: servingFaults(certificate, serverName, bundle.length === 0 || isTrusted(chain, bundle)),
    source: { kind: 'Pod', ref: pod },
    foundBy: `Presented by Pod ${pod.name} in a TLS handshake for ${serverName}.`,
  }
}

function refused(message: string): AppError {
  return new AppError({ kind: 'gone', message })
}
