import type { ApiClient } from '#main/cluster/api/index.ts'
import { writeNewFile } from '#main/platform/diagnostics/newFile.ts'
import { functionsOf } from '#shared/cel/kubernetes/index.ts'
import { AppError, assertNever } from '#shared/errors/index.ts'
import type { CheckAnswer, HandlersOf, TraceQuestion, TraceView } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { testWebhook } from '../health/testWebhook.ts'
import { AdmissionWorker } from './admissionWorker.ts'
import { type BatchOptions, TraceBatch, traceSeries } from './batch.ts'
import { type MaskSecret, maskTexts, maskTrace } from './mask.ts'
import {
  dryRunOnce,
  openSession,
  runOnce,
  snapshotDryRunError,
  type TraceSetup,
  traceOnce,
} from './runTrace.ts'
import { testOf } from './saveTest.ts'
import type { Traced, TraceSession } from './traceSession.ts'

type Handlers = Pick<
  HandlersOf<'admission'>,
  | 'admission.trace'
  | 'admission.check'
  | 'admission.evaluate'
  | 'admission.functions'
  | 'admission.saveTest'
  | 'admission.testWebhook'
>

interface StreamOptions {
  readonly notify: () => void
  readonly isPodOnly?: boolean
}

/** The trace handlers. The CLI calls `trace`, `check`, `batch` and `series`. */
export interface Traces {
  readonly handlers: Handlers
  /** @throws AppError */
  trace(api: ApiClient, question: TraceQuestion, signal: AbortSignal): Promise<Traced>
  /** @throws AppError */
  check(api: ApiClient, question: TraceQuestion, signal: AbortSignal): Promise<CheckAnswer>
  /** Opens a trace that updates as the cluster changes. The caller must close it. */
  watch(
    api: ApiClient,
    question: TraceQuestion,
    options: StreamOptions,
  ): ReturnType<Handlers['admission.trace']>
  /** Starts a series of traces. The caller closes it. */
  batch(api: ApiClient, options: Omit<BatchOptions, 'thread'>): TraceBatch
  /** Like `batch`, but batches Rego queries. `traceAll` may run twice, so it must not send requests. */
  series<Result>(
    api: ApiClient,
    signal: AbortSignal,
    traceAll: (batch: TraceBatch) => Promise<Result>,
  ): Promise<Result>
  close(): void
}

export function createTraces(setup: TraceSetup): Traces {
  const thread = new AdmissionWorker()
  // The Playground has its own worker, so that a slow expression does not delay traces.
  const scratches = new AdmissionWorker()
  return {
    trace: (api, question, signal) => traceOnce(setup, api, question, { thread, signal }),
    check: (api, question, signal) => dryRunOnce(setup, api, question, { thread, signal }),
    watch: (api, question, options) => openStream(setup, api, question, { ...options, thread }),
    batch: (api, options) => new TraceBatch(setup, api, { ...options, thread }),
    series: (api, signal, traceAll) => traceSeries(setup, api, { signal, thread }, traceAll),
    handlers: {
      'admission.trace': ({ context, question, isPodOnly = false }, notify) =>
        openStream(setup, setup.contexts.get(context), question, { thread, notify, isPodOnly }),
      'admission.check': async ({ context, question, consented = false }, signal) => {
        const api = setup.contexts.get(context)
        if (api.session.isProtected && !consented) throw consentNeeded(context)
        return dryRunOnce(setup, api, question, { thread, signal })
      },
      'admission.testWebhook': async ({ context, consented, ...webhook }, signal) => {
        const api = setup.contexts.get(context)
        if (setup.isDump(context)) throw snapshotDryRunError(context)
        if (api.session.isProtected && !consented) throw consentNeeded(context)
        return testWebhook(setup, api, webhook, { thread, signal })
      },
      'admission.saveTest': async ({ context, question, folder }, signal) => {
        const { name, text } = await testOf(setup, setup.contexts.get(context), question, { thread, signal })
        return { path: await writeNewFile({ folder, name, content: text, what: 'The test' }) }
      },
      'admission.functions': async ({ minor }) => functionsOf(minor),
      'admission.evaluate': async ({ context, scratch, question }, signal) => {
        const api = setup.contexts.get(context)
        const asking = { dryRun: false, thread: scratches, scratch, signal, isForPage: true }
        const { state, held } = await runOnce(setup, api, question, asking)
        if (state.state === 'evaluated') return maskTexts(state.answer, held)
        if (state.state !== 'invalid')
          throw new Error(
            'Internal error: the Playground received an unexpected result. Evaluate the expression again.',
          )
        return { ...state, part: 'request' }
      },
    },
    close: () => {
      thread.close()
      scratches.close()
    },
  }
}

function openStream(
  setup: TraceSetup,
  api: ApiClient,
  question: TraceQuestion,
  { notify, ...options }: StreamOptions & { readonly thread: AdmissionWorker },
): ReturnType<Handlers['admission.trace']> {
  let isChanged = true
  const onChange = (): void => {
    isChanged = true
    notify()
  }
  const open = openSession(setup, api, question, { ...options, dryRun: false, isForPage: true, onChange })
  return {
    take() {
      if (!isChanged) return undefined
      isChanged = false
      return viewOf(open, setup.maskSecret)
    },
    update: changed => open.ask(changed.question),
    close: () => open.close(),
  }
}

function consentNeeded(context: ContextId): AppError {
  return new AppError({
    kind: 'denied',
    context,
    reason: 'ConsentNeeded',
    message:
      'Confirm the dry run first, because this context is read-only. A dry run stores nothing, but it calls the cluster’s webhooks.',
  })
}

function viewOf(tracing: TraceSession, maskSecret: MaskSecret): TraceView {
  const { state } = tracing
  switch (state.state) {
    case 'reading':
    case 'invalid':
      return state
    case 'broken':
      throw state.fault
    case 'evaluated':
      throw new Error('A trace returned a Playground result.')
    case 'traced': {
      const trace = maskTrace(state.trace, tracing.heldSecrets(), maskSecret)
      const { took, objectsText } = state
      const text =
        objectsText === undefined ? {} : { objectsText: maskTexts(objectsText, tracing.heldSecrets()) }
      return { state: 'traced', trace, ...text, took, matched: matchedOf(state.trace.steps) }
    }
    default:
      return assertNever(state)
  }
}

/** Counts the matching webhooks and policies. */
function matchedOf(steps: Traced['trace']['steps']): {
  readonly webhooks: number
  readonly policies: number
} {
  const names = (phases: readonly string[]): number =>
    new Set(
      steps
        .filter(
          ({ phase, outcome }) => phases.includes(phase) && outcome !== 'notMatched' && outcome !== 'skipped',
        )
        .map(({ kind, name, webhook = '' }) => JSON.stringify([kind, name, webhook])),
    ).size
  return {
    webhooks: names(['mutatingWebhook', 'validatingWebhook']),
    policies: names(['mutatingPolicy', 'validatingPolicy']),
  }
}
