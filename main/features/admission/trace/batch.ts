import type { ApiClient } from '#main/cluster/api/index.ts'
import type { RegoQuery } from '#shared/admission/engines/model.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import { type Fields, type KubeObject, type ResourceInfo, textAt } from '#shared/kube/index.ts'
import type { AdmissionWorker } from './admissionWorker.ts'
import { BatchState } from './batchState.ts'
import { maskTrace } from './mask.ts'
import { openSession, requireTrace, type TraceDependencies, waitForResult } from './runTrace.ts'
import { applySizeLimits } from './size.ts'
import type { TraceResult, TraceSession } from './traceSession.ts'

export interface BatchOptions {
  readonly worker: AdmissionWorker
  readonly signal: AbortSignal
  /** A fixed time for all requests. */
  readonly now?: number
}

const priorDocumentsNote =
  'Earlier documents in the input are assumed to be applied and in effect, unless they are denied.'

/** Traces requests one after another. They share their watches, and each sees the objects added before it. */
export class TraceBatch {
  readonly #deps: TraceDependencies
  readonly #api: ApiClient
  readonly #options: BatchOptions
  readonly #state = new BatchState()
  #session: TraceSession | null = null
  /** The latest result, without masking. */
  #latest: TraceResult | null = null
  #hasPriorObjects = false

  constructor(deps: TraceDependencies, api: ApiClient, options: BatchOptions) {
    this.#deps = deps
    this.#api = api
    this.#options = options
  }

  /** Resource types defined by CRDs earlier in the batch. */
  get resources(): readonly ResourceInfo[] {
    return this.#state.resources
  }

  /**
   * @param object the query's parsed object, to avoid parsing it again
   * @throws AppError if the request cannot be built or its data cannot be loaded in time
   */
  async trace(query: TraceQuery, object?: Fields): Promise<TraceResult> {
    const { signal, ...options } = this.#options
    const isFirst = this.#session === null
    this.#session ??= openSession(this.#deps, this.#api, query, {
      ...options,
      dryRun: false,
      batch: this.#state,
    })
    const session = this.#session
    if (object !== undefined) session.setParsed(query, object)
    if (!isFirst) session.setQuery(query)
    const result = requireTrace(await waitForResult(session, this.#deps.clock, signal))
    this.#latest = result
    const sizeCheckedTrace = applySizeLimits(result.trace, result.request)
    const trace = this.#hasPriorObjects
      ? { ...sizeCheckedTrace, assumptions: [...sizeCheckedTrace.assumptions, priorDocumentsNote] }
      : sizeCheckedTrace
    return { ...result, trace: maskTrace(trace, session.loadedSecrets()) }
  }

  /** The object that the latest request would store, without masking. */
  get storedObject(): KubeObject | undefined {
    return this.#latest?.trace.objects.at(-1) as unknown as KubeObject | undefined
  }

  /** Commits the latest request, so that later requests see its object and quota usage. */
  commit(): void {
    if (this.#latest === null || !storesObject(this.#latest.request)) return
    const { objects, steps } = this.#latest.trace
    for (const object of [objects.at(-1), ...steps.map(step => step.chargedQuota)])
      this.add(object as unknown as KubeObject | undefined)
  }

  /** Makes the object visible to later requests. */
  add(object: KubeObject | undefined): void {
    if (object === undefined || textAt(object, 'metadata', 'name') === '') return
    this.#state.add(object)
    this.#hasPriorObjects = true
  }

  close(): void {
    this.#session?.close()
  }
}

/**
 * Runs a series of traces with one OPA process per ConstraintTemplate instead of per request. The first pass
 * collects the Rego queries. If there are any, their results are cached and `traceAll` runs again.
 */
export async function runTraceBatch<Result>(
  deps: TraceDependencies,
  api: ApiClient,
  options: BatchOptions,
  traceAll: (batch: TraceBatch) => Promise<Result>,
): Promise<Result> {
  // Objects contain timestamps, so both passes need the same time to produce the same queries.
  const now = deps.clock.now()
  const runPass = (passDeps: TraceDependencies): Promise<Result> => {
    const batch = new TraceBatch(passDeps, api, { ...options, now })
    return traceAll(batch).finally(() => batch.close())
  }
  const queries: RegoQuery[] = []
  let hasRego = false
  const evaluate = async (newQueries: readonly RegoQuery[]) => {
    hasRego = true
    // Skip queries that include Gatekeeper's inventory of cluster objects. It is large and can change with
    // each document, so they run in the second pass.
    queries.push(...newQueries.filter(({ inventory }) => inventory === '{}'))
    return new Map()
  }
  const first = await runPass({ ...deps, opa: { evaluate } })
  if (!hasRego) return first
  await deps.opa?.evaluate(queries, options.signal)
  return runPass(deps)
}

function storesObject({ operation, subresource, isObjectKnown }: TraceRequest): boolean {
  return (operation === 'CREATE' || operation === 'UPDATE') && subresource === '' && isObjectKnown
}
