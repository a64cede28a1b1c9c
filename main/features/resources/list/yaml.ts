import type { OpenContexts } from '#main/cluster/api/index.ts'
import { streamTask } from '#main/cluster/live/index.ts'
import { maskSecrets } from '#main/platform/secrets/index.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { printYaml } from '#shared/diff/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { Contract, ParamsOf, StreamSource, YamlCopyProgress } from '#shared/ipc/index.ts'
import { type ContextId, withoutManagedFields } from '#shared/kube/index.ts'
import { isSecretResource } from '#shared/secrets/index.ts'

export interface YamlOptions {
  readonly contexts: OpenContexts
  readonly contextName: (context: ContextId) => string
  readonly onInternalError?: (error: unknown) => void
  /** Maximum length of the combined text. */
  readonly maxLength?: number
}

/** Enough to hide latency without being throttled. */
const concurrency = 6
/** More than this is impractical to paste. */
const defaultMaxLength = 10_000_000

/** Fetches objects individually and joins them into multi-document YAML. */
export function copyYaml(
  { objects }: ParamsOf<Contract['tables.yaml']>,
  options: YamlOptions,
  notify: () => void,
): StreamSource<unknown, YamlCopyProgress> {
  const { contexts, contextName, maxLength = defaultMaxLength } = options
  const hasMultipleContexts = new Set(objects.map(({ context }) => context)).size > 1
  const errors: AppErrorBody[] = []
  let done = 0
  let totalLength = 0
  const getProgress = (text: string | null): YamlCopyProgress => {
    const failures = objects.flatMap((target, index) =>
      errors[index] ? { ...target, error: errors[index] } : [],
    )
    return { done, total: objects.length, text, failures }
  }
  return streamTask(notify, async (signal, publish) => {
    const documents = await mapConcurrent(
      [...objects.entries()],
      concurrency,
      async ([index, { context, ref }]) => {
        signal.throwIfAborted()
        try {
          const text = printYaml(
            withoutManagedFields(
              maskSecrets(await contexts.get(context).get(ref, signal), isSecretResource(ref.resource)),
            ),
          )
          if (totalLength + text.length > maxLength) throw tooLargeError(context)
          totalLength += text.length
          return [(hasMultipleContexts ? formatContextComment(contextName(context)) : '') + text]
        } catch (error) {
          if (!isAppError(error)) options.onInternalError?.(error)
          errors[index] = isAppError(error) ? error.body : { kind: 'internal', message: String(error) }
          return []
        } finally {
          if (++done < objects.length) publish(getProgress(null))
        }
      },
    )
    return getProgress(documents.flat().join('---\n'))
  })
}

/** Replaces line breaks so that a context name cannot escape the comment. */
function formatContextComment(contextName: string): string {
  return `# context: ${contextName.replace(/[\p{Cc}\u2028\u2029]/gu, ' ')}\n`
}

function tooLargeError(context: ContextId): AppError {
  return new AppError({
    kind: 'invalid',
    context,
    message: 'Not copied because the YAML would be too long for the clipboard.',
  })
}
