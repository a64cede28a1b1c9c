import type { FindingsDepth, Scene, Trial } from '../../../shared/admission/findings/index.ts'
import type { MeasuresNote, ServingCertificate } from '../../../shared/admission/health/index.ts'
import type { WebhookEntry } from '../../../shared/admission/index.ts'
import type { Clock } from '../../../shared/flow/index.ts'
import type { ApiClient } from '../../api/index.ts'
import { ObservedCalls, type OpenPort, PresentedCertificates, ServingCertificates } from '../health/index.ts'
import type { AdmissionWorker } from '../trace/index.ts'
import { Trials } from './trials.ts'

const serversNotAsked =
  'Serving certificates were read from Secrets. The certificates that the webhooks actually present were not checked.'
const notLookedAt =
  'Serving certificates were not checked. The check requires reading Secrets, or a TLS handshake with each webhook over a port forward.'

/** What somebody agreed to in this context. */
export interface Agreed {
  readonly readSecrets: boolean
  readonly askServers: boolean
}

/** What is read beside watched objects for all but the configuration. */
interface Wide {
  readonly calls: ObservedCalls
  readonly release: () => void
  readonly trials: Trials
}

/**
 * What findings need beside watched objects, read in the background as long as somebody looks: nothing
 * for the configuration alone, and Secrets only when they were asked for.
 */
export class Surroundings {
  readonly #api: ApiClient
  readonly #clock: Clock
  readonly #changed: () => void
  readonly #thread: AdmissionWorker
  readonly #openPort: OpenPort
  #wide: Wide | null = null
  #serving: ServingCertificates | null = null
  #presented: PresentedCertificates | null = null
  #may: Agreed = { readSecrets: false, askServers: false }

  constructor(
    api: ApiClient,
    thread: AdmissionWorker,
    clock: Clock,
    openPort: OpenPort,
    changed: () => void,
  ) {
    this.#api = api
    this.#clock = clock
    this.#changed = changed
    this.#thread = thread
    this.#openPort = openPort
  }

  /** Begins to read what is wanted now, and ends what is not any more. */
  want(depth: FindingsDepth, may: Agreed): void {
    const [api, clock, changed] = [this.#api, this.#clock, this.#changed]
    this.#may = may
    if (depth === 'configuration') {
      this.close()
      return
    }
    this.#wide ??= {
      ...ObservedCalls.acquire(api, clock, changed),
      trials: new Trials(api, this.#thread, clock, changed),
    }
    if (may.readSecrets) this.#serving ??= new ServingCertificates(api, clock, changed)
    if (may.askServers) this.#presented ??= new PresentedCertificates(api, this.#openPort, clock, changed)
  }

  get depth(): FindingsDepth {
    return this.#wide === null ? 'configuration' : 'whole'
  }

  repeatHandshakes(): void {
    this.#presented?.forget()
  }

  get mayReadSecrets(): boolean {
    return this.#may.readSecrets
  }

  get mayAskServers(): boolean {
    return this.#may.askServers
  }

  /** Takes over what is there now, and begins to read what that needs. */
  look(scene: Scene): void {
    const { webhooks } = scene.webhooks
    this.#serving?.look(webhooks, ({ webhook }) =>
      scene.content(
        webhook.phase === 'mutating' ? 'MutatingWebhookConfiguration' : 'ValidatingWebhookConfiguration',
        webhook.configuration,
      ),
    )
    this.#presented?.look(webhooks)
    this.#wide?.trials.look(scene)
  }

  serving(entry: WebhookEntry): ServingCertificate {
    const presented = this.#presented?.of(entry)
    if (presented?.state === 'known') return presented
    // Its Secret may still tell what the server did not.
    const stored = this.#serving?.of(entry)
    return stored?.state === 'known' ? stored : (presented ?? stored ?? { state: 'notAsked' })
  }

  get calls(): ObservedCalls | undefined {
    return this.#wide?.calls
  }

  get measuresNote(): MeasuresNote {
    return (
      this.#wide?.calls.measures.note ?? {
        state: 'notRead',
        why: 'Metrics are loaded when you open Findings.',
      }
    )
  }

  get tried(): readonly Trial[] {
    return this.#wide?.trials.results ?? []
  }

  /** Expressions tried, of those that are to be. */
  get progress(): { readonly done: number; readonly wanted: number } {
    return this.#wide?.trials.progress ?? { done: 0, wanted: 0 }
  }

  /** Readings that are not answered yet. */
  get loading(): number {
    if (this.#wide === null) return 0
    const { measures, warnings } = this.#wide.calls
    return (
      (measures.note.state === 'notRead' ? 1 : 0) +
      (warnings.isRead ? 0 : 1) +
      (this.#serving?.asking ?? 0) +
      (this.#presented?.asking ?? 0)
    )
  }

  get notes(): readonly string[] {
    if (this.#wide === null) return []
    const certificates = this.#serving === null ? notLookedAt : serversNotAsked
    const ofServers = this.#presented === null ? [certificates] : this.#presented.notes
    return [...ofServers, this.#wide.calls.warnings.gap, ...this.#wide.trials.notes].filter(
      note => note !== '',
    )
  }

  close(): void {
    this.#wide?.release()
    this.#wide?.trials.close()
    this.#wide = null
    this.#serving?.close()
    this.#serving = null
    this.#presented?.close()
    this.#presented = null
  }
}
