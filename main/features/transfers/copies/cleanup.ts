import { setTimeout } from 'node:timers/promises'
import { AppError, isAppError } from '#shared/errors/index.ts'
import { type Container, runCommand } from '../remote/command.ts'

/** A lost connection usually recovers quickly or stays down, so retry only briefly. */
const retryDelaysMs = [0, 300, 1500]
const timeoutMs = 5000

/**
 * Removes the staging folder of a failed upload.
 * @returns the original error, with an added cause if the folder could not be removed
 */
export async function cleanUpFailedUpload(
  container: Container,
  stagingDir: string,
  error: unknown,
): Promise<unknown> {
  for (const delayMs of retryDelaysMs) {
    if (delayMs > 0) await setTimeout(delayMs)
    if (container.session.state.get().phase === 'closed') break
    try {
      const signal = AbortSignal.timeout(timeoutMs)
      // This can fail while the aborted process is still writing.
      const { code } = await runCommand(container, ['rm', '-rf', '--', stagingDir], { signal })
      if (code === 0) return error
    } catch (failure) {
      if (!isAppError(failure)) throw failure
    }
  }
  const warning = `A partial copy may remain in ${stagingDir}.`
  if (!isAppError(error)) return error
  return new AppError({ ...error.body, causes: [...(error.body.causes ?? []), warning] }, { cause: error })
}
