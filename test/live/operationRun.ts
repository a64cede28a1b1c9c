/** Runs an API explorer operation the same way as the UI and returns the outcome. */
import { AppError, isAppError } from '#shared/errors/index.ts'
import type { ApiCall, CallMode, Handlers, StreamSource } from '#shared/ipc/index.ts'

export interface Outcome {
  readonly route: CallMode
  readonly isDone: boolean
  /** The server's error message, if the operation failed. */
  readonly reason: string
}

type ExplorerHandlers = Pick<
  Handlers,
  | 'explorer.preview'
  | 'explorer.call'
  | 'explorer.stream'
  | 'explorer.channel'
  | 'explorer.plan'
  | 'writes.send'
  | 'writes.run'
>

/** Generous, to allow for slow machines. */
const timeoutMs = 60_000

export async function runCall(handlers: ExplorerHandlers, call: ApiCall): Promise<Outcome> {
  const signal = AbortSignal.timeout(timeoutMs)
  const { route, problems } = await handlers['explorer.preview'](call, signal)
  const success: Outcome = { route, isDone: true, reason: '' }
  const failure = (reason: string): Outcome => ({ route, isDone: false, reason })
  if (problems.length > 0) return failure(problems.map(({ message }) => message).join(' '))
  try {
    switch (route) {
      case 'read': {
        const { error } = await handlers['explorer.call']({ ...call, reveal: false }, signal)
        return error === undefined ? success : failure(`${error.status} ${error.message}`)
      }
      case 'stream':
        return await waitForOutcome(
          notify => handlers['explorer.stream']({ ...call, reveal: false }, notify),
          ({ phase, error }) =>
            phase === 'connecting' ? null : phase === 'failed' ? failure(formatError(error)) : success,
        )
      case 'channel':
        return await waitForOutcome(
          notify => handlers['explorer.channel'](call, notify),
          ({ phase, error }) =>
            phase === 'connecting' ? null : phase === 'failed' ? failure(formatError(error)) : success,
        )
      case 'plan': {
        const plan = await handlers['explorer.plan'](call, signal)
        const [step] = plan.steps
        const { run } = await handlers['writes.send'](
          { plan: plan.id, typed: plan.confirmation?.text ?? '' },
          signal,
        ).catch((error: unknown) => {
          const isReadOnly = isAppError(error) && error.body.reason === 'ProtectedContext'
          throw step?.problem === undefined || isReadOnly ? error : new AppError(step.problem)
        })
        return await waitForOutcome(
          notify => handlers['writes.run']({ id: run }, notify),
          ({ phase, steps: [sentStep] }) =>
            phase === 'running'
              ? null
              : sentStep?.phase === 'done' && /^Status 2\d\d in \d+ ms, audit ID/.test(sentStep.note ?? '')
                ? success
                : failure(`${sentStep?.phase ?? phase}: ${formatError(sentStep?.error)}`),
        )
      }
    }
  } catch (error) {
    if (!isAppError(error)) throw error
    return failure(formatError(error.body))
  }
}

function formatError(error: AppError['body'] | undefined): string {
  return error === undefined
    ? 'no error details'
    : `${error.status ?? error.reason ?? error.kind} ${error.message}`
}

/** Watches a stream until `evaluate` returns an outcome. */
async function waitForOutcome<Update, Value>(
  open: (notify: () => void) => StreamSource<Update, Value>,
  evaluate: (value: Value) => Outcome | null,
): Promise<Outcome> {
  const { promise, resolve, reject } = Promise.withResolvers<Outcome>()
  const timer = setTimeout(() => reject(new Error(`Timed out after ${timeoutMs} ms`)), timeoutMs)
  const check = (): void => {
    try {
      const value = state.nextValue()
      const outcome = value === undefined ? null : evaluate(value)
      if (outcome !== null) resolve(outcome)
    } catch (error) {
      reject(error instanceof Error ? error : new Error(String(error)))
    }
  }
  const state = open(() => queueMicrotask(check))
  queueMicrotask(check)
  try {
    return await promise
  } finally {
    clearTimeout(timer)
    state.close()
  }
}
