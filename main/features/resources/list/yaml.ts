import type { OpenContexts } from '#main/cluster/api/index.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { printYaml } from '#shared/diff/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { Contract, ParamsOf, StreamSource, UpdateOf, YamlCopyProgress } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { withoutManagedFields } from '#shared/kube/index.ts'

export type YamlParams = ParamsOf<Contract['tables.yaml']>

export interface YamlOptions {
  readonly contexts: OpenContexts
  readonly contextName: (context: ContextId) => string
  /** Removes Secret values before an object leaves the main process. */
  readonly redact: (ref: ObjectRef, object: KubeObject) => KubeObject
  readonly onInternalError?: (error: unknown) => void
  /** Maximum length of the combined text. */
  readonly maxLength?: number
}

/** Enough to hide latency without being throttled. */
const concurrency = 6
/** More than this is impractical to paste. */
const defaultMaxLength = 10_000_000

type FetchResult =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'failed'; readonly error: AppErrorBody }

/** Fetches objects individually and joins them into multi-document YAML. */
export class YamlCopyStream implements StreamSource<UpdateOf<Contract['tables.yaml']>, YamlCopyProgress> {
  readonly #objects: YamlParams['objects']
  readonly #options: YamlOptions
  readonly #notify: () => void
  readonly #results: (FetchResult | undefined)[]
  readonly #controller = new AbortController()
  #doneCount = 0
  #totalLength = 0
  #hasUpdate = true

  constructor({ objects }: YamlParams, options: YamlOptions, notify: () => void) {
    this.#objects = objects
    this.#options = options
    this.#notify = notify
    this.#results = objects.map(() => undefined)
    void mapConcurrent([...objects.entries()], concurrency, ([index, target]) => this.#copy(index, target))
  }

  nextValue(): YamlCopyProgress | undefined {
    if (!this.#hasUpdate) return undefined
    this.#hasUpdate = false
    const total = this.#objects.length
    return {
      done: this.#doneCount,
      total,
      text: this.#doneCount < total ? null : this.#joinDocuments(),
      failures: this.#objects.flatMap(({ context, ref }, index) => {
        const result = this.#results[index]
        return result?.type === 'failed' ? [{ context, ref, error: result.error }] : []
      }),
    }
  }

  update(): void {
    // This stream has no parameters to update.
  }

  close(): void {
    this.#controller.abort()
  }

  async #copy(index: number, target: YamlParams['objects'][number]): Promise<void> {
    if (this.#controller.signal.aborted) return
    this.#results[index] = await this.#fetch(target)
    if (this.#controller.signal.aborted) return
    this.#doneCount++
    this.#hasUpdate = true
    this.#notify()
  }

  async #fetch({ context, ref }: YamlParams['objects'][number]): Promise<FetchResult> {
    try {
      const { contexts, redact } = this.#options
      const object = await contexts.get(context).get(ref, this.#controller.signal)
      const text = printYaml(withoutManagedFields(redact(ref, object)))
      if (this.#totalLength + text.length > (this.#options.maxLength ?? defaultMaxLength))
        throw tooLargeError(context)
      this.#totalLength += text.length
      return { type: 'text', text }
    } catch (error) {
      if (isAppError(error)) return { type: 'failed', error: error.body }
      this.#options.onInternalError?.(error)
      return { type: 'failed', error: { kind: 'internal', message: String(error) } }
    }
  }

  #joinDocuments(): string {
    const hasMultipleContexts = new Set(this.#objects.map(({ context }) => context)).size > 1
    const documents = this.#objects.flatMap(({ context }, index) => {
      const result = this.#results[index]
      if (result?.type !== 'text') return []
      const comment = hasMultipleContexts ? formatContextComment(this.#options.contextName(context)) : ''
      return [comment + result.text]
    })
    return documents.join('---\n')
  }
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
