import type { ApiClient } from '#main/cluster/api/index.ts'
import { type DirectCall, explainNotCallable } from '#shared/admission/trace/directCall.ts'
import type { WebhookResponse } from '#shared/apiserver/request/types.ts'
import { appError, isAppError, isCanceled } from '#shared/errors/index.ts'
import type { WebhookCallReport, WebhookConsent } from '#shared/ipc/index.ts'
import type { OpenPortForward } from '../health/certificateProber.ts'
import { findPodPort } from '../health/podPort.ts'
import { directCallKey } from './keys.ts'
import { sendReview } from './sendReview.ts'

/** An object that keeps changing in the cluster would otherwise restart the calls forever. */
const maxCalls = 200

/** Calls the mutating webhooks that the user agreed to, and keeps their responses for one trace. */
export class WebhookCaller {
  /** By `directCallKey`. Null if the webhook gave no usable response. */
  readonly responses = new Map<string, WebhookResponse | null>()
  readonly #called = new Set<string>()
  readonly #skipped = new Map<string, WebhookCallReport['skipped'][number]>()
  readonly #api: ApiClient
  readonly #openPort: OpenPortForward
  readonly #consents: readonly WebhookConsent[]

  /** @throws AppError if the context is read-only */
  constructor(api: ApiClient, openPort: OpenPortForward, consents: readonly WebhookConsent[]) {
    if (api.session.isReadOnly)
      throw appError(
        'denied',
        'Cannot call webhooks, because this context is read-only. Allow writes in Settings.',
      )
    this.#api = api
    this.#openPort = openPort
    this.#consents = consents
  }

  get report(): Omit<WebhookCallReport, 'check'> {
    return { calledCount: this.#called.size, skipped: [...this.#skipped.values()] }
  }

  /** Adds the call's result to `responses`. @throws AppError if canceled */
  async call(call: DirectCall, signal: AbortSignal): Promise<void> {
    if (this.responses.size >= maxCalls)
      throw appError(
        'invalid',
        `Stopped after ${maxCalls} webhook calls. Select fewer webhooks, or paste the manifest of an object that keeps changing.`,
      )
    const { configuration, name } = call.webhook
    const id = `${configuration}/${name}`
    try {
      this.responses.set(directCallKey(call), await this.#send(call, signal))
      this.#called.add(id)
    } catch (error) {
      if (!isAppError(error) || isCanceled(error)) throw error
      this.responses.set(directCallKey(call), null)
      this.#skipped.set(id, { name, reason: error.body.message })
    }
  }

  async #send(call: DirectCall, signal: AbortSignal): Promise<WebhookResponse> {
    const { webhook, path } = call
    const obstacle = explainNotCallable(call)
    if (obstacle !== null) throw appError('invalid', obstacle)
    const hasConsent = this.#consents.some(
      ({ configuration, name, address }) =>
        configuration === webhook.configuration && name === webhook.name && address === path.address,
    )
    if (!hasConsent) throw appError('denied', 'The webhook was not among the confirmed webhooks.')
    const { pod, port } = await findPodPort(this.#api, path, signal)
    const stream = await this.#openPort(
      this.#api.session,
      { namespace: pod.namespace, pod: pod.name, port },
      signal,
    )
    return sendReview(stream, call, signal)
  }
}
