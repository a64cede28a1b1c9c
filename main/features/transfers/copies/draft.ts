import { setTimeout } from 'node:timers/promises'
import { AppError, isAppError } from '#shared/errors/index.ts'
import { type Container, run } from '../remote/command.ts'

/** A lost connection usually recovers quickly or stays down, so retry only briefly. */
const pausesMillis = [0, 300, 1500]
const longestMillis = 5000

/**
 * Removes the staging folder of a failed upload.
 * @returns the original error, with an added cause if the folder could not be removed
 */
export async function withoutDraft(container: Container, draft: string, error: unknown): Promise<unknown> {
  for (const pause of pausesMillis) {
    if (pause > 0) await setTimeout(pause)
    if (container.session.state.get().phase === 'closed') break
    try {
      const signal = AbortSignal.timeout(longestMillis)
      // This can fail while the aborted process is still writing.
      const { code } = await run(container, ['rm', '-rf', '--', draft], { signal })
      if (code === 0) return error
    } catch (failure) {
      if (!isAppError(failure)) throw failure
    }
  }
  const left = `A partial copy may remain in ${draft}.`
  if (!isAppError(error)) return error
  return new AppError({ ...error.body, causes: [...(error.body.causes ?? []), left] }, { cause: error })
}
