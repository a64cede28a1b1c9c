import { z } from 'zod'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import { type ContainerRef, tryParseJson } from '#shared/kube/index.ts'

/** Identifies a process in error messages. */
export interface ProcessTarget extends ContainerRef {
  readonly context: string
  /** Empty when attached to the container's main process. */
  readonly program: string
}

const statusSchema = z.object({
  status: z.string().catch(''),
  message: z.string().catch(''),
  reason: z.string().catch(''),
  details: z
    .object({ causes: z.array(z.object({ reason: z.string().catch(''), message: z.string().catch('') })) })
    .catch({ causes: [] }),
})

/**
 * Returns the exit code or the error from the status channel.
 * @param text a JSON `Status` object (k8s.io/client-go, tools/remotecommand/v4.go)
 */
export function parseExitStatus(text: string, target: ProcessTarget): { readonly code: number } | AppError {
  const parsed = statusSchema.safeParse(tryParseJson(text))
  if (!parsed.success) return unknownOutcomeError(target, 'The API server sent an invalid exit status.')
  const { status, message, reason, details } = parsed.data
  if (status === 'Success') return { code: 0 }
  if (reason === 'NonZeroExitCode') {
    const code = Number(details.causes.find(cause => cause.reason === 'ExitCode')?.message)
    if (Number.isInteger(code)) return { code }
  }
  return toProcessError({ kind: 'serverFault', message, ...(reason === '' ? {} : { reason }) }, target)
}

export function unknownOutcomeError(target: ProcessTarget, detail: string): AppError {
  const message = `The state of the process in container ${target.container} of Pod ${target.pod} is unknown. It may still be running. ${detail}`
  return new AppError({ ...errorContext(target), kind: 'unreachable', reason: 'OutcomeUnknown', message })
}

/** Gives known failures a clearer message and keeps the server's message as a cause. */
export function toProcessError(error: AppErrorBody, target: ProcessTarget): AppError {
  const knownError = knownErrors.find(({ pattern }) => pattern.test(error.message))
  if (knownError === undefined) return new AppError({ ...errorContext(target), ...error })
  const { kind, reason, format } = knownError
  const causes = [error.message, ...(error.causes ?? [])]
  return new AppError({ ...errorContext(target), ...error, kind, reason, message: format(target), causes })
}

interface KnownError {
  readonly pattern: RegExp
  readonly kind: AppErrorBody['kind']
  readonly reason: string
  readonly format: (target: ProcessTarget) => string
}

/** Kubelets and runtimes (containerd, CRI-O) send no error codes, so match on text. First match wins. */
const knownErrors: readonly KnownError[] = [
  {
    pattern:
      /executable file not found|no such file or directory|not found in \$PATH|fork\/exec .*: not a directory/i,
    kind: 'gone',
    reason: 'CommandNotFound',
    format: ({ program, container, pod }) =>
      `${program || 'The command'} was not found in container ${container} of Pod ${pod}.`,
  },
  {
    pattern: /exec.*permission denied|exec format error/i,
    kind: 'invalid',
    reason: 'CommandNotRunnable',
    format: ({ program, container, pod }) =>
      `${program || 'The command'} in container ${container} of Pod ${pod} is not executable.`,
  },
  {
    pattern: /container .*(?:is not valid for|not found in) pod/i,
    kind: 'gone',
    reason: 'ContainerNotFound',
    format: ({ container, pod }) => `Pod ${pod} has no container ${container}.`,
  },
  {
    pattern:
      /container not found|container .*(?:not running|is not created|has exited|stopped)|cannot exec (?:in|into) a (?:stopped|paused) container|completed pod|not running/i,
    kind: 'gone',
    reason: 'ContainerNotRunning',
    format: ({ container, pod }) => `Container ${container} of Pod ${pod} is not running.`,
  },
  {
    pattern: /does not have a host assigned/i,
    kind: 'gone',
    reason: 'NotScheduled',
    format: ({ pod }) => `Pod ${pod} is not scheduled to a node yet.`,
  },
]

function errorContext(target: ProcessTarget): Pick<AppErrorBody, 'context' | 'resource'> {
  return { context: target.context, resource: `pod ${target.pod} in namespace ${target.namespace}` }
}
