import type { Cause } from '#shared/kinds/index.ts'
import { type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'

/** The state, message and last exit of a failing container. */
export interface ContainerFailure {
  readonly container: string
  readonly state: string
  readonly message: string
  readonly restarts: number
  readonly lastExit: {
    readonly code: number
    readonly reason: string
    readonly finishedAt: number | null
  } | null
}

const transientReasons: ReadonlySet<string> = new Set(['ContainerCreating', 'PodInitializing'])

/** Returns the containers that are waiting on an error or exited with one. Empty for non-Pod objects. */
export function getContainerFailures(object: KubeObject): readonly ContainerFailure[] {
  if (object.kind !== 'Pod') return []
  return ['initContainerStatuses', 'containerStatuses']
    .flatMap(field => listAt(object, 'status', field))
    .flatMap(status => {
      const waitReason = textAt(status, 'state', 'waiting', 'reason')
      const termination = readTermination(status, 'state')
      const isFailing =
        (waitReason !== '' && !transientReasons.has(waitReason)) ||
        (termination !== null && termination.code !== 0)
      if (!isFailing) return []
      return [
        {
          container: textAt(status, 'name'),
          state: waitReason || termination?.reason || 'ended',
          message:
            textAt(status, 'state', 'waiting', 'message') || textAt(status, 'state', 'terminated', 'message'),
          restarts: numberAt(status, 'restartCount') ?? 0,
          lastExit: termination ?? readTermination(status, 'lastState'),
        },
      ]
    })
}

/**
 * Removes messages that the root cause notice already shows. A failure is kept if it adds an exit code or a
 * restart count.
 */
export function omitDuplicateMessages(
  failures: readonly ContainerFailure[],
  cause: Cause | null,
): readonly ContainerFailure[] {
  if (cause === null) return failures
  // The kubelet words a missing object differently than its cause does.
  const missing = cause.code === 'missing' ? cause.responsibleObject : null
  const kubeletText = missing === null ? '' : `${missing.kind.toLowerCase()} "${missing.name}" not found`
  const causeText = `${cause.title}\n${cause.detail}\n${kubeletText}`
  return failures.flatMap(failure => {
    // The cause may have truncated the message.
    if (failure.message === '' || !causeText.includes(failure.message.slice(0, 200))) return [failure]
    return failure.lastExit === null && failure.restarts === 0 ? [] : [{ ...failure, message: '' }]
  })
}

function readTermination(status: unknown, stateField: string): ContainerFailure['lastExit'] {
  const code = numberAt(status, stateField, 'terminated', 'exitCode')
  if (code === null) return null
  const finishedAt = Date.parse(textAt(status, stateField, 'terminated', 'finishedAt'))
  return {
    code,
    reason: textAt(status, stateField, 'terminated', 'reason'),
    finishedAt: Number.isNaN(finishedAt) ? null : finishedAt,
  }
}
