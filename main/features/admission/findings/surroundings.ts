import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ServingCertificate } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Clock } from '#shared/async/index.ts'
import type { Scene } from '#shared/policy/findings/scene.ts'
import { ObservedCalls } from '../health/calls.ts'
import { type OpenPort, PresentedCertificates } from '../health/presented.ts'
import { ServingCertificates } from '../health/serving.ts'
import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import { Trials } from './trials.ts'

const serversNotAsked =
  'Serving certificates were read from Secrets. The certificates that the webhooks actually present were not checked.'
const notLookedAt =
  'Serving certificates were not checked. The check requires reading Secrets, or a TLS handshake with each webhook over a port forward.'

/** Loads the check inputs that are not watched. Certificates are read only with the user's consent. */
export class Surroundings {
  readonly calls: ObservedCalls
  readonly trials: Trials
  readonly #api: ApiClient
  readonly #clock: Clock
  readonly #changed: () => void
  readonly #release: () => void
  #serving: ServingCertificates | null = null
  #presented: PresentedCertificates | null = null

  constructor(api: ApiClient, thread: AdmissionWorker, clock: Clock, changed: () => void) {
    const { calls, release } = ObservedCalls.acquire(api, clock, changed)
    this.calls = calls
    this.trials = new Trials(api, thread, clock, changed)
    this.#api = api
    this.#clock = clock
    this.#changed = changed
    this.#release = release
  }

  readSecrets(): void {
    this.#serving ??= new ServingCertificates(this.#api, this.#clock, this.#changed)
  }

  /** Starts or restarts the TLS handshakes. */
  shakeHands(openPort: OpenPort): void {
    this.#presented?.close()
    this.#presented = new PresentedCertificates(this.#api, openPort, this.#clock, this.#changed)
  }

  /** Starts loading the data needed for the current webhooks and policies. */
  look(scene: Scene): void {
    const { webhooks } = scene.webhooks
    this.#serving?.look(webhooks, ({ webhook }) =>
      scene.content(
        webhook.phase === 'mutating' ? 'MutatingWebhookConfiguration' : 'ValidatingWebhookConfiguration',
        webhook.configuration,
      ),
    )
    this.#presented?.look(webhooks)
    this.trials.look(scene)
  }

  serving(entry: WebhookEntry): ServingCertificate {
    const presented = this.#presented?.of(entry)
    if (presented?.state === 'known') return presented
    // Fall back to the certificate in the Secret.
    const stored = this.#serving?.of(entry)
    return stored?.state === 'known' ? stored : (presented ?? stored ?? { state: 'notAsked' })
  }

  /** The number of pending reads. */
  get loading(): number {
    const { measures, warnings } = this.calls
    const certificates = (this.#serving?.asking ?? 0) + (this.#presented?.asking ?? 0)
    return Number(measures.note.state === 'notRead') + Number(!warnings.isRead) + certificates
  }

  get notes(): readonly string[] {
    const certificates = this.#presented?.notes ?? [this.#serving === null ? notLookedAt : serversNotAsked]
    return [...certificates, this.calls.warnings.gap, ...this.trials.notes].filter(note => note !== '')
  }

  close(): void {
    this.#release()
    for (const source of [this.trials, this.#serving, this.#presented]) source?.close()
  }
}
