import type { Meaning } from '#renderer/components/ui/index.ts'
import type { LogPlace } from '#renderer/routing/index.ts'
import { type AppErrorBody, isNotInDump } from '#shared/errors/index.ts'
import type { LogSource } from '#shared/ipc/index.ts'
import type { LogFacts } from './feed/LogFeed.ts'

export interface EmptyLogs {
  readonly place: LogPlace
  /** For example `Deployment web`. */
  readonly words: string
  readonly facts: LogFacts | null
  readonly error: AppErrorBody | null
  readonly isDump: boolean
}

export interface EmptyWords {
  readonly title: string
  readonly detail: string
  readonly meaning?: Meaning | undefined
  readonly causes?: readonly string[] | undefined
  /** True for loading states. */
  readonly isPassing: boolean
  /** True if there are lines, but the filter hides all of them. */
  readonly canClear: boolean
}

/** Explains why there are no lines to show. */
export function emptyState(logs: EmptyLogs): EmptyWords {
  const { facts, error, words } = logs
  const fails = (failed: AppErrorBody, more: readonly AppErrorBody[] = []) => failure(logs, failed, more)
  if (error !== null) return fails(error)
  if (facts === null) return passing('Loading logs', `Source: ${words}.`)
  if (facts.pending !== undefined)
    return passing('Filtering', `${facts.pending.toLocaleString('en')} lines left to check.`)
  if (facts.held > 0)
    return {
      title: 'No matching lines',
      detail: `None of the ${facts.held.toLocaleString('en')} buffered lines match the filter. New matches will appear here.`,
      isPassing: false,
      canClear: true,
    }
  const [problem, ...problems] = facts.problems
  if (facts.sources.length === 0 && problem !== undefined) return fails(problem, problems)
  return withoutLines(logs, facts.sources)
}

function withoutLines(logs: EmptyLogs, sources: readonly LogSource[]): EmptyWords {
  const { place, words, isDump } = logs
  const { options } = place
  const [reason] = sources.flatMap(source => source.reason ?? [])
  const are = (phase: LogSource['phase']): boolean => sources.every(source => source.phase === phase)
  if (sources.length === 0)
    return lasting(
      'No containers yet',
      isDump
        ? `The snapshot has no Pods for ${words}.`
        : `No Pods found for ${words}. Logs will appear when a Pod starts.`,
    )
  if (options.previous && (are('failed') || are('ended')))
    return lasting(
      'No previous logs',
      reason?.message ?? 'No container has restarted, or the node removed the previous logs.',
    )
  if (are('failed') && reason !== undefined) return failure(logs, reason)
  if (are('waiting'))
    return lasting(
      'Waiting to start',
      reason?.message ?? 'No container has started yet. Logs will appear when one does.',
    )
  if (are('connecting')) return passing('Loading logs', `Source: ${words}.`)
  if (are('retrying'))
    return {
      ...lasting('Connection lost', reason?.message ?? 'Reconnecting.'),
      meaning: 'warning',
    }
  const since = options.sinceSeconds === null ? '' : ' in the selected time range'
  if (are('ended')) return lasting('No logs', `The containers exited and logged nothing${since}.`)
  return lasting('No logs yet', `Nothing was logged${since}. New lines will appear here.`)
}

function failure(
  { place, words }: EmptyLogs,
  error: AppErrorBody,
  more: readonly AppErrorBody[] = [],
): EmptyWords {
  if (isNotInDump(error)) return lasting('No logs in this snapshot', error.message)
  const others = [...(error.causes ?? []), ...more.map(({ message }) => message)]
  if (error.kind === 'denied')
    return {
      ...lasting(
        'No permission to read logs',
        `You need permission to list pods and get pods/log in ${scopeOf(place)}. Ask your cluster administrator.`,
      ),
      meaning: 'unknown',
      causes: [error.message, ...others],
    }
  return {
    ...lasting(error.kind === 'gone' ? `Not found: ${words}` : 'Cannot load logs', error.message),
    meaning: error.kind === 'gone' ? 'warning' : 'bad',
    causes: others.length === 0 ? undefined : others,
  }
}

function scopeOf({ target }: LogPlace): string {
  const namespace = target.type === 'object' ? target.ref.namespace : target.namespace
  return namespace === '' ? 'all namespaces' : `namespace ${namespace}`
}

function lasting(title: string, detail: string): EmptyWords {
  return { title, detail, isPassing: false, canClear: false }
}

function passing(title: string, detail: string): EmptyWords {
  return { title, detail, isPassing: true, canClear: false }
}
