import type { Cause } from '#shared/kinds/index.ts'
import { type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'

/** The state, message and last exit of a failing container. */
export interface Trouble {
  readonly container: string
  readonly state: string
  readonly message: string
  readonly restarts: number
  readonly lastExit: { readonly code: number; readonly reason: string; readonly at: number | null } | null
}

const passing: ReadonlySet<string> = new Set(['ContainerCreating', 'PodInitializing'])

/**
 * Returns a Pod's containers that are waiting because of an error or exited with one. Empty for other kinds.
 */
export function troublesOf(object: KubeObject): readonly Trouble[] {
  if (object.kind !== 'Pod') return []
  return ['initContainerStatuses', 'containerStatuses']
    .flatMap(list => listAt(object, 'status', list))
    .flatMap(status => {
      const waiting = textAt(status, 'state', 'waiting', 'reason')
      const ended = exitOf(status, 'state')
      const isBad = (waiting !== '' && !passing.has(waiting)) || (ended !== null && ended.code !== 0)
      if (!isBad) return []
      return [
        {
          container: textAt(status, 'name'),
          state: waiting || ended?.reason || 'ended',
          message:
            textAt(status, 'state', 'waiting', 'message') || textAt(status, 'state', 'terminated', 'message'),
          restarts: numberAt(status, 'restartCount') ?? 0,
          lastExit: ended ?? exitOf(status, 'lastState'),
        },
      ]
    })
}

/**
 * Removes messages that the cause already includes. A failure is kept if it adds an exit code or a restart
 * count.
 */
export function withoutRepeats(troubles: readonly Trouble[], cause: Cause | null): readonly Trouble[] {
  if (cause === null) return troubles
  const said = `${cause.title}\n${cause.detail}`
  return troubles.flatMap(trouble => {
    // The cause may have truncated the message.
    if (trouble.message === '' || !said.includes(trouble.message.slice(0, 200))) return [trouble]
    return trouble.lastExit === null && trouble.restarts === 0 ? [] : [{ ...trouble, message: '' }]
  })
}

function exitOf(status: unknown, state: string): Trouble['lastExit'] {
  const code = numberAt(status, state, 'terminated', 'exitCode')
  if (code === null) return null
  const at = Date.parse(textAt(status, state, 'terminated', 'finishedAt'))
  return { code, reason: textAt(status, state, 'terminated', 'reason'), at: Number.isNaN(at) ? null : at }
}
