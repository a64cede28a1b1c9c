import { z } from 'zod'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import { tryParseJson } from '#shared/kube/index.ts'

/** Identifies a process in error messages. */
export interface ProcessPlace {
  readonly context: string
  readonly namespace: string
  readonly pod: string
  readonly container: string
  /** Empty when attached to the container's main process. */
  readonly program: string
}

const status = z.object({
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
export function outcomeOf(text: string, place: ProcessPlace): { readonly code: number } | AppError {
  const read = status.safeParse(tryParseJson(text))
  if (!read.success) return unknownOutcome(place, 'The API server sent an invalid exit status.')
  const { status: word, message, reason, details } = read.data
  if (word === 'Success') return { code: 0 }
  if (reason === 'NonZeroExitCode') {
    const code = Number(details.causes.find(cause => cause.reason === 'ExitCode')?.message)
    if (Number.isInteger(code)) return { code }
  }
  return inWords({ kind: 'serverFault', message, ...(reason === '' ? {} : { reason }) }, place)
}

export function unknownOutcome(place: ProcessPlace, why: string): AppError {
  const message = `The state of the process in container ${place.container} of Pod ${place.pod} is unknown. It may still be running. ${why}`
  return new AppError({ ...where(place), kind: 'unreachable', reason: 'OutcomeUnknown', message })
}

/** Gives known failures a clearer message and keeps the server's message as a cause. */
export function inWords(error: AppErrorBody, place: ProcessPlace): AppError {
  const found = usual.find(({ form }) => form.test(error.message))
  if (found === undefined) return new AppError({ ...where(place), ...error })
  const { kind, reason, say } = found
  return new AppError({
    ...where(place),
    ...error,
    ...{ kind, reason, message: say(place), causes: [error.message, ...(error.causes ?? [])] },
  })
}

interface Usual {
  readonly form: RegExp
  readonly kind: AppErrorBody['kind']
  readonly reason: string
  readonly say: (place: ProcessPlace) => string
}

/** Kubelets and runtimes (containerd, CRI-O) send no error codes, so match on text. First match wins. */
const usual: readonly Usual[] = [
  {
    form: /executable file not found|no such file or directory|not found in \$PATH|fork\/exec .*: not a directory/i,
    kind: 'gone',
    reason: 'CommandNotFound',
    say: ({ program, container, pod }) =>
      `${program || 'The command'} was not found in container ${container} of Pod ${pod}.`,
  },
  {
    form: /exec.*permission denied|exec format error/i,
    kind: 'invalid',
    reason: 'CommandNotRunnable',
    say: ({ program, container, pod }) =>
      `${program || 'The command'} in container ${container} of Pod ${pod} is not executable.`,
  },
  {
    form: /container .*(?:is not valid for|not found in) pod/i,
    kind: 'gone',
    reason: 'ContainerNotFound',
    say: ({ container, pod }) => `Pod ${pod} has no container ${container}.`,
  },
  {
    form: /container not found|container .*(?:not running|is not created|has exited|stopped)|cannot exec (?:in|into) a (?:stopped|paused) container|completed pod|not running/i,
    kind: 'gone',
    reason: 'ContainerNotRunning',
    say: ({ container, pod }) => `Container ${container} of Pod ${pod} is not running.`,
  },
  {
    form: /does not have a host assigned/i,
    kind: 'gone',
    reason: 'NotScheduled',
    say: ({ pod }) => `Pod ${pod} is not scheduled to a node yet.`,
  },
]

function where({ context, namespace, pod }: ProcessPlace): Pick<AppErrorBody, 'context' | 'resource'> {
  return { context, resource: `pod ${pod} in namespace ${namespace}` }
}
