import { type ApiClient, isDryRunRejection } from '#main/cluster/api/index.ts'
import type { PodDryRunAnswer } from '#main/cluster/forecast/index.ts'
import { maskSecretsIn } from '#main/platform/secrets/index.ts'
import { createPodRequest } from '#shared/admission/trace/workloadPod.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { isAppError } from '#shared/errors/index.ts'
import { type KubeObject, objectOf } from '#shared/kube/index.ts'
import { sendPod } from '../trace/dryRunPod.ts'
import { getContentKey } from './workloads.ts'

const maxPods = 20
/** Longer than the default timeout of a webhook, and shorter than `diff` waits for a forecast. */
const timeoutMs = 15_000

/** Sends the Pods of one plan as dry runs, each at most once. */
export class PodDryRuns {
  readonly #api: ApiClient
  readonly #listSecrets: () => readonly unknown[]
  readonly #onChange: () => void
  readonly #answers = new Map<string, PodDryRunAnswer | 'pending'>()
  readonly #closing = new AbortController()
  #unexpectedError: unknown = null

  constructor(api: ApiClient, listSecrets: () => readonly unknown[], onChange: () => void) {
    this.#api = api
    this.#listSecrets = listSecrets
    this.#onChange = onChange
  }

  /** Undefined if the object has no Pod template. */
  get(workload: KubeObject): PodDryRunAnswer | 'pending' | undefined {
    if (this.#unexpectedError !== null) throw this.#unexpectedError
    const key = getContentKey(workload)
    const known = this.#answers.get(key)
    if (known !== undefined) return known
    const request = createPodRequest(objectOf(workload), workload.metadata.namespace ?? '')
    if (request === null) return undefined
    if (this.#answers.size >= maxPods)
      return { type: 'inconclusive', reason: `A plan sends at most ${maxPods} Pods.` }
    this.#answers.set(key, 'pending')
    void this.#load(key, request)
    return 'pending'
  }

  close(): void {
    this.#closing.abort()
  }

  async #load(key: string, request: TraceRequest): Promise<void> {
    try {
      this.#answers.set(key, maskSecretsIn(await this.#send(request), this.#listSecrets()))
    } catch (error) {
      this.#unexpectedError = error
    }
    if (!this.#closing.signal.aborted) this.#onChange()
  }

  async #send(request: TraceRequest): Promise<PodDryRunAnswer> {
    const timeout = AbortSignal.timeout(timeoutMs)
    try {
      const signal = AbortSignal.any([this.#closing.signal, timeout])
      const { response, isController } = await sendPod(this.#api, request, null, signal)
      const { allowed, code, reason, message } = response
      if (isDryRunRejection(response)) return { type: 'inconclusive', reason: message }
      const controller = request.user.username
      const sender = isController ? controller : this.#api.session.state.get().userName || 'the current user'
      // A StatefulSet's first Pod usually exists, which the API server finds only after admission.
      const isAdmitted = allowed || reason === 'AlreadyExists'
      return { type: 'responded', sender, controller, status: isAdmitted ? null : { code, reason, message } }
    } catch (error) {
      if (timeout.aborted) return { type: 'inconclusive', reason: `No response after ${timeoutMs / 1000} s.` }
      if (!isAppError(error)) throw error
      return { type: 'inconclusive', reason: error.body.message }
    }
  }
}
