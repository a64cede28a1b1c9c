import type { Executor, PlannedRequest } from '#main/features/writes/types.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'

const concurrency = 4

/**
 * Sends independent steps concurrently. Reports a failed JSON Patch `test` as a conflict, because the API
 * server returns only a generic error for it.
 */
export const sendConcurrently: Executor = async (run, steps, signal, indices) => {
  await mapConcurrent(indices, concurrency, async index => {
    if (signal.aborted) return
    const step = steps[index]
    try {
      const { response } = await run.send(index)
      const finalizers = step?.method === 'DELETE' ? finalizersOf(response) : []
      if (finalizers.length > 0)
        run.setState(index, {
          phase: 'done',
          note: `Marked for deletion. Waiting for finalizers: ${finalizers.join(', ')}.`,
        })
    } catch (error) {
      if (!isAppError(error)) throw error
      if (signal.aborted && error.body.kind === 'cancelled') run.setState(index, { phase: 'waiting' })
      else if (step !== undefined && isPatchTestFailure(step, error.body))
        run.setState(index, { phase: 'failed', error: toConflictError(error.body) })
    }
  })
}

/**
 * Detects a failed JSON Patch `test`. The message is from NewGenericServerResponse in apimachinery's
 * pkg/api/errors.
 */
function isPatchTestFailure(
  { contentType, body }: PlannedRequest,
  { status, causes = [], message }: AppErrorBody,
): boolean {
  return (
    contentType === 'application/json-patch+json' &&
    status === 422 &&
    causes.length === 0 &&
    /rejected our request due to an error in our request|testing (?:path|value)/.test(message) &&
    typeof body === 'string' &&
    body.includes('"op":"test"')
  )
}

function toConflictError(error: AppErrorBody): AppErrorBody {
  const message =
    'Not applied: another client changed the same field after your review. Review the change again.'
  return { ...error, kind: 'conflict', reason: 'ConcurrentUpdate', message }
}
