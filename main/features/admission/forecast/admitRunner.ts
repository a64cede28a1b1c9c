import { type ApiClient, getJson } from '#main/cluster/api/index.ts'
import { maskSecretsIn } from '#main/platform/secrets/index.ts'
import { ignoreErrors } from '#shared/errors/index.ts'
import { at, getMinorOrNewest, isMapping, type KubeObject } from '#shared/kube/index.ts'
import type { Overlay } from '#shared/overlay/index.ts'
import type { AuditDependencies } from '../audit/handlers.ts'
import type { AdmissionWorker } from '../trace/admissionWorker.ts'
import { newStateKey } from '../trace/keys.ts'
import type { JobResults, StateUpdate } from '../trace/messages.ts'
import { ClusterStateLoader } from '../trace/stateLoader.ts'
import type { AdmitJob, WorkerQuestion } from './messages.ts'

export interface RunnerOptions extends Omit<AuditDependencies, 'contexts'> {
  readonly api: ApiClient
  readonly worker: AdmissionWorker
  readonly overlay: Overlay
}

/** Runs questions in the worker, on a copy of what `loader` has loaded. */
export class AdmitRunner {
  readonly loader: ClusterStateLoader
  readonly #options: RunnerOptions
  readonly #stateKey: string
  readonly #abortController = new AbortController()
  #planGeneration = 0

  /** @param onChange called when the loader needs a refresh */
  constructor(options: RunnerOptions, onChange: () => void) {
    const { api, watches, clock } = options
    this.#options = options
    this.#stateKey = newStateKey(api.context)
    this.loader = new ClusterStateLoader({
      api,
      watches,
      onChange,
      now: () => clock.now(),
      wrapSources: sources => options.sourcesFor(api.context, sources),
      isSnapshot: options.isSnapshot(api.context),
      currentUser: null,
    })
  }

  /** @throws AppError if the job exceeds a limit of the worker */
  async run(questions: readonly WorkerQuestion[], isClusterWide: boolean): Promise<JobResults['admit']> {
    const { api, clock, opa } = this.#options
    const minor = getMinorOrNewest(api.session.state.get().serverVersion)
    const job: AdmitJob = { type: 'admit', questions, isClusterWide, minor, now: clock.now() }
    let result = await this.#runJob(job)
    if (result.queries.length > 0 && result.missing.every(({ type }) => type === 'authorization')) {
      const regoResults = await opa.evaluate(result.queries, this.#abortController.signal)
      if (regoResults.size > 0) result = await this.#runJob({ ...job, regoResults })
    }
    if (!result.dependencies.some(item => item.type === 'objects' && item.query.kind === 'Secret'))
      return result
    return { ...result, answers: maskSecretsIn(result.answers, this.listSecrets()) }
  }

  listSecrets(): readonly unknown[] {
    return [...this.loader.loadedSecrets(), ...this.#options.overlay.getObjects([], 'after')]
  }

  /** What webhooks added to a Pod never changes, so it needs no watch. Null if the Pod cannot be read. */
  async readPod(namespace: string, name: string): Promise<KubeObject | null> {
    const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(name)}`
    const { signal } = this.#abortController
    const pod = await getJson(this.#options.api, path, 'read a Pod', signal).catch(ignoreErrors())
    return isMapping(at(pod, 'metadata')) ? { ...(pod as KubeObject), status: {} } : null
  }

  close(): void {
    this.#abortController.abort()
    this.loader.close()
    this.#options.worker.releaseState(this.#stateKey)
  }

  #runJob(job: AdmitJob): Promise<JobResults['admit']> {
    const { worker, overlay } = this.#options
    const getUpdates = (generation: number): readonly StateUpdate[] => {
      const updates = this.loader.takeUpdates(generation)
      if (generation === this.#planGeneration) return updates
      this.#planGeneration = generation
      return [...updates, { type: 'plan', changes: overlay.changes }]
    }
    return worker.run({ job, stateKey: this.#stateKey, getUpdates }, { signal: this.#abortController.signal })
  }
}
