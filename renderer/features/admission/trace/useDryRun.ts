import { useMemo, useState } from 'react'
import { useRequestSignal } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { type AppErrorBody, errorBody, isCanceled } from '#shared/errors/index.ts'
import type { DryRunCheckResult, TraceQuery, WebhookConsent } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { hasTraceChanged } from './comparison.ts'
import type { CompletedTrace } from './useTrace.ts'

export interface DryRunState {
  readonly result: DryRunCheckResult | null
  /** When the dry run started, in milliseconds since the epoch. */
  readonly startedAt: number
  /** The prediction when the dry run started. */
  readonly predicted: CompletedTrace | null
  /** The prediction has changed since the dry run. */
  readonly isStale: boolean
  readonly error: AppErrorBody | null
  readonly isRunning: boolean
  /** The context is read-only, and the user has not confirmed this dry run. */
  readonly needsConsent: boolean
  readonly run: () => void
  /** Confirms and sends this one dry run. */
  readonly consent: () => void
  readonly decline: () => void
  /** Sends the dry run, and calls these mutating webhooks to attribute its changes. */
  readonly callWebhooks: (webhooks: WebhookConsent[]) => void
}

interface DryRunAttempt
  extends Pick<DryRunState, 'result' | 'error' | 'isRunning' | 'startedAt' | 'predicted'> {
  readonly key: string
}

/** The server dry run of a request. Its result is dropped when the request changes. */
export function useDryRun(
  context: ContextId,
  query: TraceQuery | null,
  currentPrediction: CompletedTrace | null,
): DryRunState {
  const key = JSON.stringify([context, query])
  const [state, setState] = useState<DryRunAttempt | null>(null)
  const nextSignal = useRequestSignal()
  const send = (consented: boolean, webhooks?: WebhookConsent[]) => {
    if (query === null) return
    const attempt = { key, result: null, error: null, startedAt: Date.now(), predicted: currentPrediction }
    setState({ ...attempt, isRunning: true })
    const params = { context, query, ...(consented ? { consented } : {}) }
    const pending = webhooks
      ? engine.call('admission.callWebhooks', { context, query, webhooks }, nextSignal())
      : engine.call('admission.dryRun', params, nextSignal())
    pending.then(
      result => setState({ ...attempt, result, isRunning: false }),
      (error: unknown) => {
        if (!isCanceled(error)) setState({ ...attempt, error: errorBody(error), isRunning: false })
      },
    )
  }

  const current = state?.key === key ? state : null
  const isStale = useMemo(
    () =>
      current?.result != null &&
      hasTraceChanged(current.predicted?.trace ?? null, currentPrediction?.trace ?? null),
    [current, currentPrediction],
  )
  const needsConsent = current?.error?.reason === 'ConsentNeeded'
  return {
    result: current?.result ?? null,
    startedAt: current?.startedAt ?? 0,
    predicted: current?.predicted ?? null,
    isStale,
    error: needsConsent ? null : (current?.error ?? null),
    isRunning: current?.isRunning ?? false,
    needsConsent,
    run: () => send(false),
    consent: () => send(true),
    decline: () => setState(null),
    callWebhooks: webhooks => send(false, webhooks),
  }
}
