import type { ApiClient } from '#main/cluster/api/index.ts'
import { streamChanges } from '#main/cluster/live/index.ts'
import { writeNewFile } from '#main/platform/files/newFile.ts'
import { maskSecretsIn } from '#main/platform/secrets/index.ts'
import { listFunctions } from '#shared/cel/kubernetes/index.ts'
import { AppError, assertNever } from '#shared/errors/index.ts'
import type { DryRunCheckResult, HandlersOf, TraceQuery, TraceView } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { testWebhook } from '../health/testWebhook.ts'
import { AdmissionWorker } from './admissionWorker.ts'
import { type BatchOptions, runTraceBatch, TraceBatch } from './batch.ts'
import { maskTrace } from './mask.ts'
import {
  dryRunOnce,
  openSession,
  runOnce,
  snapshotDryRunError,
  type TraceDependencies,
  traceOnce,
} from './runTrace.ts'
import { buildPolicyTest } from './saveTest.ts'
import type { TraceResult, TraceSession } from './traceSession.ts'
import type { WebhookCaller } from './webhookCaller.ts'

type Method = 'trace' | 'dryRun' | 'evaluate' | 'functions' | 'saveTest' | 'testWebhook'
type Handlers = Pick<HandlersOf<'admission'>, `admission.${Method}`>

interface StreamOptions {
  readonly notify: () => void
  readonly isPodOnly?: boolean
}

/** Runs admission traces. The UI uses `handlers`, and the CLI calls the methods directly. */
export interface TraceService {
  readonly handlers: Handlers
  /** @throws AppError */
  trace(api: ApiClient, query: TraceQuery, signal: AbortSignal): Promise<TraceResult>
  /** @throws AppError */
  dryRun(
    api: ApiClient,
    query: TraceQuery,
    signal: AbortSignal,
    caller?: WebhookCaller,
  ): Promise<DryRunCheckResult>
  /** Opens a trace that updates as the cluster changes. The caller must close it. */
  watch(api: ApiClient, query: TraceQuery, options: StreamOptions): ReturnType<Handlers['admission.trace']>
  /** Opens a batch of traces that share state. The caller must close it. */
  openBatch(api: ApiClient, options: Omit<BatchOptions, 'worker'>): TraceBatch
  /** Evaluates a batch's Rego queries together. `traceAll` may run twice, so it must not send requests. */
  runBatch<Result>(
    api: ApiClient,
    signal: AbortSignal,
    traceAll: (batch: TraceBatch) => Promise<Result>,
  ): Promise<Result>
  close(): void
}

export function createTraceService(deps: TraceDependencies): TraceService {
  const worker = new AdmissionWorker()
  // The Playground has its own worker, so that a slow expression does not delay traces.
  const playgroundWorker = new AdmissionWorker()
  return {
    trace: (api, query, signal) => traceOnce({ deps, api, worker, signal }, query),
    dryRun: (api, query, signal, caller) => dryRunOnce({ deps, api, worker, signal }, query, caller),
    watch: (api, query, options) => openStream(deps, api, query, { ...options, worker }),
    openBatch: (api, options) => new TraceBatch(deps, api, { ...options, worker }),
    runBatch: (api, signal, traceAll) => runTraceBatch(deps, api, { signal, worker }, traceAll),
    handlers: {
      'admission.trace': ({ context, query, isPodOnly = false }, notify) =>
        openStream(deps, deps.contexts.get(context), query, { worker, notify, isPodOnly }),
      'admission.dryRun': async ({ context, query, consented = false }, signal) => {
        const api = deps.contexts.get(context)
        if (api.session.isReadOnly && !consented) throw consentRequiredError(context)
        return dryRunOnce({ deps, api, worker, signal }, query)
      },
      'admission.testWebhook': async ({ context, consented, ...webhook }, signal) => {
        const api = deps.contexts.get(context)
        if (deps.isSnapshot(context)) throw snapshotDryRunError(context)
        if (api.session.isReadOnly && !consented) throw consentRequiredError(context)
        return testWebhook({ deps, api, worker, signal }, webhook)
      },
      'admission.saveTest': async ({ context, query, folder }, signal) => {
        const api = deps.contexts.get(context)
        const { name, text } = await buildPolicyTest({ deps, api, worker, signal }, query)
        return { path: await writeNewFile({ folder, name, content: text, description: 'The test' }) }
      },
      'admission.functions': async ({ minor }) => listFunctions(minor),
      'admission.evaluate': async ({ context, input, query }, signal) => {
        const api = deps.contexts.get(context)
        const callContext = { deps, api, worker: playgroundWorker, signal }
        const options = { dryRun: false, playgroundInput: input, isForRenderer: true }
        const { state, secrets } = await runOnce(callContext, query, options)
        if (state.state === 'evaluated') return maskSecretsIn(state.result, secrets)
        if (state.state !== 'invalid')
          throw new Error(
            'Internal error: the Playground received an unexpected result. Evaluate the expression again.',
          )
        return { ...state, part: 'request' }
      },
    },
    close: () => {
      worker.close()
      playgroundWorker.close()
    },
  }
}

function openStream(
  deps: TraceDependencies,
  api: ApiClient,
  query: TraceQuery,
  { notify, ...options }: StreamOptions & { readonly worker: AdmissionWorker },
): ReturnType<Handlers['admission.trace']> {
  return streamChanges(notify, onChange => {
    const session = openSession(deps, api, query, { ...options, dryRun: false, isForRenderer: true })
    session.state.subscribe(onChange)
    return {
      nextValue: () => toTraceView(session),
      update: params => session.setQuery(params.query),
      close: () => session.close(),
    }
  })
}

function consentRequiredError(context: ContextId): AppError {
  const message =
    'Confirm the dry run first, because this context is read-only. A dry run stores nothing, but it calls the cluster’s webhooks.'
  return new AppError({ kind: 'denied', context, reason: 'ConsentNeeded', message })
}

function toTraceView(session: TraceSession): TraceView {
  const state = session.state.get()
  switch (state.state) {
    case 'loading':
    case 'invalid':
      return state
    case 'crashed':
      throw state.error
    case 'evaluated':
      throw new Error('A trace returned a Playground result.')
    case 'traced': {
      const trace = maskTrace(state.trace, session.loadedSecrets())
      const { durationMs, objectsJson } = state
      const textField =
        objectsJson === undefined ? {} : { objectsJson: maskSecretsIn(objectsJson, session.loadedSecrets()) }
      return { state: 'traced', trace, ...textField, durationMs, matched: countMatches(state.trace.steps) }
    }
    default:
      return assertNever(state)
  }
}

function countMatches(steps: TraceResult['trace']['steps']): {
  readonly webhooks: number
  readonly policies: number
} {
  const matched = steps.filter(({ outcome }) => outcome !== 'notMatched' && outcome !== 'skipped')
  const countDistinct = (phases: readonly string[]): number => {
    const inPhases = matched.filter(({ phase }) => phases.includes(phase))
    return new Set(inPhases.map(({ kind, name, webhook = '' }) => JSON.stringify([kind, name, webhook]))).size
  }
  return {
    webhooks: countDistinct(['mutatingWebhook', 'validatingWebhook']),
    policies: countDistinct(['mutatingPolicy', 'validatingPolicy']),
  }
}
