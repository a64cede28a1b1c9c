import type { X509Certificate } from 'node:crypto'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { servingFaults } from '#shared/admission/health/serving.ts'
import type { ServingCertificate } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Clock } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import { at, type KubeObject, listAt, type ObjectRef, textAt } from '#shared/kube/index.ts'
import { describeCertificate, readPem } from '../bundle.ts'
import { isTrusted } from './trust.ts'

const lookAgainAfter = 600_000
/** Clusters rarely have more webhook Services than this. */
const mostServices = 100
const mostSecrets = 6

const core = { group: '', version: 'v1' }
const unknown = (why: string): ServingCertificate => ({ state: 'unknown', why })
const notLooked = unknown('Looking for the webhook’s serving certificate…')

/** A Secret that may contain the serving certificate. Only its certificates are retained. */
interface Candidate {
  readonly ref: ObjectRef
  readonly foundBy: string
  readonly chain: readonly X509Certificate[]
}

interface Known {
  readonly at: number
  readonly candidates: readonly Candidate[]
  /** Why no candidates were found. Empty if there are candidates. */
  readonly why: string
}

/**
 * Reads webhook serving certificates from the Secrets that their Pods mount or that cert-manager's
 * `inject-ca-from` annotation references. See `CertificateProber` for live handshakes.
 */
export class ServingCertificates {
  readonly #api: ApiClient
  readonly #clock: Clock
  readonly #changed: () => void
  readonly #known = new Map<string, Known>()
  readonly #asking = new Set<string>()
  readonly #ended = new AbortController()

  constructor(api: ApiClient, clock: Clock, changed: () => void) {
    this.#api = api
    this.#clock = clock
    this.#changed = changed
  }

  /** Starts a lookup for each Service whose result is missing or expired. */
  look(entries: readonly WebhookEntry[], contentOf: (entry: WebhookEntry) => KubeObject | null): void {
    for (const entry of entries) {
      const key = keyOf(entry)
      if (key === '' || this.#asking.has(key)) continue
      const known = this.#known.get(key)
      if (known !== undefined && this.#clock.now() - known.at < lookAgainAfter) continue
      if (known === undefined && this.#known.size + this.#asking.size >= mostServices) continue
      this.#asking.add(key)
      void this.#find(key, entry, contentOf(entry))
    }
  }

  get asking(): number {
    return this.#asking.size
  }

  of(entry: WebhookEntry): ServingCertificate {
    const key = keyOf(entry)
    if (key === '') return unknown(whyNone(entry))
    const known = this.#known.get(key)
    if (known === undefined)
      return this.#asking.has(key)
        ? notLooked
        : unknown(
            'The serving certificate was not checked because there are too many webhook Services to check.',
          )
    return chosen(known, entry)
  }

  close(): void {
    this.#ended.abort()
  }

  async #find(key: string, entry: WebhookEntry, content: KubeObject | null): Promise<void> {
    const reasons: string[] = []
    const candidates: Candidate[] = []
    for (const { ref, foundBy } of await this.#secretsOf(entry, content, reasons)) {
      const secret = await this.#get(ref, reasons)
      const text = secret === null ? '' : textAt(secret, 'data', 'tls.crt')
      const chain = readPem(Buffer.from(text, 'base64').toString('latin1'))
      if (chain.length > 0) candidates.push({ ref, foundBy, chain })
    }
    this.#asking.delete(key)
    if (this.#ended.signal.aborted) return
    const why =
      reasons[0] ??
      'The webhook’s Pods do not mount a Secret that contains a certificate. The webhook may generate its certificate or load it from another source.'
    this.#known.set(key, { at: this.#clock.now(), candidates, why: candidates.length > 0 ? '' : why })
    this.#changed()
  }

  async #secretsOf(
    entry: WebhookEntry,
    content: KubeObject | null,
    reasons: string[],
  ): Promise<readonly { readonly ref: ObjectRef; readonly foundBy: string }[]> {
    const found = new Map<string, { ref: ObjectRef; foundBy: string }>()
    const add = (namespace: string, name: string, foundBy: string): void => {
      if (name === '' || found.size >= mostSecrets) return
      const ref = { resource: { ...core, resource: 'secrets' }, namespace, name }
      if (!found.has(`${namespace}/${name}`)) found.set(`${namespace}/${name}`, { ref, foundBy })
    }
    const [pod] = entry.path.service?.pods ?? []
    const object = pod === undefined ? null : await this.#get(pod.ref, reasons)
    if (object !== null) {
      for (const volume of listAt(object, 'spec', 'volumes')) {
        const names = [textAt(volume, 'secret', 'secretName')]
        for (const source of listAt(volume, 'projected', 'sources'))
          names.push(textAt(source, 'secret', 'name'))
        for (const name of names) add(pod?.ref.namespace ?? '', name, `Mounted by Pod ${pod?.ref.name}.`)
      }
    }
    const [namespace = '', name = ''] = annotation(content, 'cert-manager.io/inject-ca-from').split('/')
    if (name !== '') {
      const certificate = await this.#certificate(namespace, name, reasons)
      if (certificate !== null)
        add(
          namespace,
          textAt(certificate, 'spec', 'secretName'),
          `Managed by cert-manager Certificate ${name}.`,
        )
    }
    return [...found.values()]
  }

  #certificate(namespace: string, name: string, reasons: string[]): Promise<KubeObject | null> {
    const kind = this.#api.findKind('cert-manager.io', 'Certificate')
    return kind === null ? Promise.resolve(null) : this.#get({ resource: kind, namespace, name }, reasons)
  }

  async #get(ref: ObjectRef, reasons: string[]): Promise<KubeObject | null> {
    try {
      return await this.#api.get(ref, this.#ended.signal)
    } catch (error) {
      if (!isAppError(error)) throw error
      reasons.push(error.body.message)
      return null
    }
  }
}

function keyOf(entry: WebhookEntry): string {
  const service = entry.path.service
  if (service === null || service.state !== 'exists' || service.pods.length === 0) return ''
  return `${service.ref.namespace}/${service.ref.name}`
}

function whyNone(entry: WebhookEntry): string {
  return entry.path.service === null
    ? 'The webhook uses a URL, so its certificate cannot be read from the cluster.'
    : 'No Pods were found for the Service.'
}

function annotation(content: KubeObject | null, name: string): string {
  const value = content === null ? '' : at(content, 'metadata', 'annotations', name)
  return typeof value === 'string' ? value : ''
}

// Picks the most likely serving certificate. It must match the server name or be trusted by the CA bundle,
// and preferably both.
function chosen({ candidates, why }: Known, entry: WebhookEntry): ServingCertificate {
  const bundle = readPem(Buffer.from(entry.webhook.caBundle, 'base64').toString('latin1'))
  const judged = candidates.flatMap(({ ref, foundBy, chain }) => {
    const [leaf] = chain
    if (leaf === undefined) return []
    const certificate = describeCertificate(leaf)
    // Pods sometimes mount the CA certificate as well.
    if (certificate.isCertificateAuthority && certificate.names.length === 0) return []
    const faults = servingFaults(
      certificate,
      entry.path.serverName,
      bundle.length === 0 || isTrusted(chain, bundle),
    )
    return [{ certificate, faults, foundBy, source: { kind: 'Secret', ref } }]
  })
  const best =
    judged.find(({ faults }) => faults.length === 0) ?? judged.find(({ faults }) => faults.length === 1)
  if (best !== undefined) return { state: 'known', ...best }
  const [other] = judged
  if (other === undefined) return unknown(why)
  return unknown(
    `Secret ${other.source.ref.name} contains a certificate for ${other.certificate.names.slice(0, 3).join(', ') || 'no DNS names'}, but the webhook may not be using it.`,
  )
}
