import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ServingCertificate } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Clock } from '#shared/async/index.ts'
import type { CheckInput } from '#shared/policy/findings/checkInput.ts'
import { ObservedCalls } from '../health/calls.ts'
import { CertificateProber, type OpenPortForward } from '../health/certificateProber.ts'
import { ServingCertificates } from '../health/servingCertificates.ts'
import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import { SampleRunner } from './sampleRunner.ts'

const notProbedNote =
  'Serving certificates were read from Secrets. The certificates that the webhooks actually present were not checked.'
const notCheckedNote =
  'Serving certificates were not checked. The check requires reading Secrets, or a TLS handshake with each webhook over a port forward.'

/**
 * Loads data that the admission checks need but cannot watch: webhook call metrics, CEL evaluations on sample
 * objects and, with the user's consent, serving certificates.
 */
export class BackgroundSources {
  readonly calls: ObservedCalls
  readonly sampleRunner: SampleRunner
  readonly #api: ApiClient
  readonly #clock: Clock
  readonly #onChange: () => void
  readonly #releaseCalls: () => void
  #secretCerts: ServingCertificates | null = null
  #prober: CertificateProber | null = null

  constructor(api: ApiClient, worker: AdmissionWorker, clock: Clock, onChange: () => void) {
    const { calls, release } = ObservedCalls.acquire(api, clock, onChange)
    this.calls = calls
    this.sampleRunner = new SampleRunner(api, worker, clock, onChange)
    this.#api = api
    this.#clock = clock
    this.#onChange = onChange
    this.#releaseCalls = release
  }

  readSecrets(): void {
    this.#secretCerts ??= new ServingCertificates(this.#api, this.#clock, this.#onChange)
  }

  /** Starts or restarts the TLS handshakes. */
  probeServers(openPort: OpenPortForward): void {
    this.#prober?.close()
    this.#prober = new CertificateProber(this.#api, openPort, this.#clock, this.#onChange)
  }

  /** Starts loading the data needed for the current webhooks and policies. */
  update(input: CheckInput): void {
    this.#secretCerts?.update(input)
    this.#prober?.update(input)
    this.sampleRunner.update(input)
  }

  getServingCertificate(entry: WebhookEntry): ServingCertificate {
    const presented = this.#prober?.get(entry)
    if (presented?.state === 'known') return presented
    // Fall back to the certificate in the Secret.
    const stored = this.#secretCerts?.get(entry)
    return stored?.state === 'known' ? stored : (presented ?? stored ?? { state: 'notChecked' })
  }

  get pendingCount(): number {
    const { metricsPoller, eventPoller } = this.calls
    const pendingCerts = (this.#secretCerts?.pendingCount ?? 0) + (this.#prober?.pendingCount ?? 0)
    return Number(metricsPoller.status.state === 'notRead') + Number(!eventPoller.isLoaded) + pendingCerts
  }

  get notes(): readonly string[] {
    const certNotes = this.#prober?.notes ?? [this.#secretCerts === null ? notCheckedNote : notProbedNote]
    return [...certNotes, this.calls.eventPoller.gap, ...this.sampleRunner.notes].filter(note => note !== '')
  }

  close(): void {
    this.#releaseCalls()
    for (const source of [this.sampleRunner, this.#secretCerts, this.#prober]) source?.close()
  }
}
