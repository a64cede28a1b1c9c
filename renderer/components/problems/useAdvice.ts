import { useEffect, useState } from 'react'
import { useLatest } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useIsViewActive, useStream } from '#renderer/platform/live/index.ts'
import { type AppErrorBody, errorBody } from '#shared/errors/index.ts'
import type { Advice, AdviceSubject, ClusterProblem } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** Both are null until the first response. */
export interface AdviceState {
  readonly advice: Advice | null
  readonly error: AppErrorBody | null
}

const pending: AdviceState = { advice: null, error: null }
/** Lets the watches catch up with a write, and combines the writes of one run. */
const debounceMs = 1000
/** The objects of a new problem are still changing, so its fixes are requested again at this age. */
const settleMs = 30_000

/** Requests the fixes of a problem while it is shown, and again if its text changes or after a write. */
export function useAdvice(
  context: ContextId,
  problem: (AdviceSubject & Pick<ClusterProblem, 'title' | 'detail'>) | undefined,
  isShown = true,
): AdviceState {
  const [state, setState] = useState({ ...pending, subject: '', key: '' })
  const latest = useLatest(problem)
  const isEnabled = useIsViewActive() && isShown && problem !== undefined
  const writeCount = useStream('writes.historyVersion', isEnabled ? {} : null).value
  const [settleCount, setSettleCount] = useState(0)
  const since = problem?.since ?? 0
  useEffect(() => {
    const delayMs = since + settleMs - Date.now()
    if (delayMs <= 0) return
    const timer = setTimeout(() => setSettleCount(count => count + 1), delayMs)
    return () => clearTimeout(timer)
  }, [since])
  const subject = `${context} ${problem?.id}`
  const key = JSON.stringify([
    subject,
    problem?.title,
    problem?.detail,
    problem?.affected.length,
    writeCount,
    settleCount,
  ])
  const isNeeded = isEnabled && writeCount !== null && state.key !== key
  const hasResponse = state.subject === subject
  // A failed request is repeated when the problem is shown again.
  if (!isEnabled && state.error !== null) setState({ ...pending, subject: '', key: '' })
  useEffect(() => {
    if (!isNeeded) return
    const controller = new AbortController()
    const finish = (result: Partial<AdviceState>): void => {
      if (!controller.signal.aborted) setState({ ...pending, ...result, subject, key })
    }
    const request = (): void => {
      if (latest.current === undefined) return
      engine.call('fixes.advise', { context, problem: latest.current }, controller.signal).then(
        advice => finish({ advice }),
        (error: unknown) => finish({ error: errorBody(error) }),
      )
    }
    const timer = setTimeout(request, hasResponse ? debounceMs : 0)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [context, subject, key, isNeeded, hasResponse])
  return hasResponse ? state : pending
}
