import type { Tone } from '#renderer/components/ui/index.ts'
import type { LogParams } from '#renderer/routing/index.ts'
import { type AppErrorBody, isNotInSnapshot } from '#shared/errors/index.ts'
import type { LogSource } from '#shared/ipc/index.ts'
import type { LogStats } from './feed/LogFeed.ts'

export interface EmptyLogsInput {
  readonly params: LogParams
  /** For example `Deployment web`. */
  readonly targetLabel: string
  readonly stats: LogStats | null
  readonly error: AppErrorBody | null
  readonly isSnapshot: boolean
}

export interface EmptyLogsState {
  readonly title: string
  readonly detail: string
  readonly tone?: Tone | undefined
  readonly causes?: readonly string[] | undefined
  /** True for loading states. */
  readonly isTransient: boolean
  /** True if there are lines, but the filter hides all of them. */
  readonly canClear: boolean
}

/** Explains why there are no lines to show. */
export function getEmptyState(input: EmptyLogsInput): EmptyLogsState {
  const { stats, error, targetLabel } = input
  const toErrorState = (cause: AppErrorBody, otherErrors: readonly AppErrorBody[] = []) =>
    errorState(input, cause, otherErrors)
  if (error !== null) return toErrorState(error)
  if (stats === null) return transientState('Loading logs', `Source: ${targetLabel}.`)
  if (stats.pending !== undefined)
    return transientState('Filtering', `${stats.pending.toLocaleString('en')} lines left to check.`)
  if (stats.buffered > 0)
    return {
      title: 'No matching lines',
      detail: `None of the ${stats.buffered.toLocaleString('en')} buffered lines match the filter. New matches will appear here.`,
      isTransient: false,
      canClear: true,
    }
  const [problem, ...problems] = stats.problems
  if (stats.sources.length === 0 && problem !== undefined) return toErrorState(problem, problems)
  return describeSources(input, stats.sources)
}

function describeSources(input: EmptyLogsInput, sources: readonly LogSource[]): EmptyLogsState {
  const { params, targetLabel, isSnapshot } = input
  const { options } = params
  const [reason] = sources.flatMap(source => source.reason ?? [])
  const allInPhase = (phase: LogSource['phase']): boolean => sources.every(source => source.phase === phase)
  if (sources.length === 0)
    return steadyState(
      'No containers yet',
      isSnapshot
        ? `The snapshot has no Pods for ${targetLabel}.`
        : `No Pods found for ${targetLabel}. Logs will appear when a Pod starts.`,
    )
  if (options.previous && (allInPhase('failed') || allInPhase('ended')))
    return steadyState(
      'No previous logs',
      reason?.message ?? 'No container has restarted, or the node removed the previous logs.',
    )
  if (allInPhase('failed') && reason !== undefined) return errorState(input, reason)
  if (allInPhase('waiting'))
    return steadyState(
      'Waiting to start',
      reason?.message ?? 'No container has started yet. Logs will appear when one does.',
    )
  if (allInPhase('connecting')) return transientState('Loading logs', `Source: ${targetLabel}.`)
  if (allInPhase('retrying'))
    return {
      ...steadyState('Connection lost', reason?.message ?? 'Reconnecting.'),
      tone: 'warning',
    }
  const since = options.sinceSeconds === null ? '' : ' in the selected time range'
  if (allInPhase('ended')) return steadyState('No logs', `The containers exited and logged nothing${since}.`)
  return steadyState('No logs yet', `Nothing was logged${since}. New lines will appear here.`)
}

function errorState(
  { params, targetLabel }: EmptyLogsInput,
  error: AppErrorBody,
  otherErrors: readonly AppErrorBody[] = [],
): EmptyLogsState {
  if (isNotInSnapshot(error)) return steadyState('No logs in this snapshot', error.message)
  const causes = [...(error.causes ?? []), ...otherErrors.map(({ message }) => message)]
  if (error.kind === 'denied')
    return {
      ...steadyState(
        'No permission to read logs',
        `You need permission to list pods and get pods/log in ${describeScope(params)}. Ask your cluster administrator.`,
      ),
      tone: 'unknown',
      causes: [error.message, ...causes],
    }
  return {
    ...steadyState(error.kind === 'gone' ? `Not found: ${targetLabel}` : 'Cannot load logs', error.message),
    tone: error.kind === 'gone' ? 'warning' : 'bad',
    causes: causes.length === 0 ? undefined : causes,
  }
}

function describeScope({ target }: LogParams): string {
  const namespace = target.type === 'object' ? target.ref.namespace : target.namespace
  return namespace === '' ? 'all namespaces' : `namespace ${namespace}`
}

function steadyState(title: string, detail: string): EmptyLogsState {
  return { title, detail, isTransient: false, canClear: false }
}

function transientState(title: string, detail: string): EmptyLogsState {
  return { title, detail, isTransient: true, canClear: false }
}
