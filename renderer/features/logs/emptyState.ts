import type { Tone } from '#renderer/components/ui/index.ts'
import type { LogParams } from '#renderer/routing/index.ts'
import { type AppErrorBody, isNotInSnapshot } from '#shared/errors/index.ts'
import type { LogSource } from '#shared/ipc/index.ts'
import type { LogState } from './feed/LogFeed.ts'

export interface EmptyLogsInput extends LogState {
  readonly params: LogParams
  /** For example `Deployment web`. */
  readonly targetLabel: string
  readonly isSnapshot: boolean
}

export interface EmptyLogsState {
  readonly title: string
  readonly detail: string
  readonly tone?: Tone | undefined
  readonly causes?: readonly string[] | undefined
  readonly isLoading: boolean
  /** True if there are lines, but the filter hides all of them. */
  readonly canClearFilter: boolean
}

/** Explains why there are no lines to show. */
export function getEmptyState(input: EmptyLogsInput): EmptyLogsState {
  const { stats, error, targetLabel } = input
  if (error !== null) return createErrorState(input, error)
  if (stats === null) return createLoadingState('Loading logs', `Source: ${targetLabel}.`)
  if (stats.unscannedCount !== undefined)
    return createLoadingState(
      'Filtering',
      `${stats.unscannedCount.toLocaleString('en')} lines left to check.`,
    )
  if (stats.bufferedCount > 0)
    return {
      title: 'No matching lines',
      detail: `None of the ${stats.bufferedCount.toLocaleString('en')} buffered lines match the filter. New matches will appear here.`,
      isLoading: false,
      canClearFilter: true,
    }
  const [problem, ...problems] = stats.problems
  if (stats.sources.length === 0 && problem !== undefined) return createErrorState(input, problem, problems)
  return describeSources(input, stats.sources)
}

function describeSources(input: EmptyLogsInput, sources: readonly LogSource[]): EmptyLogsState {
  const { params, targetLabel, isSnapshot } = input
  const { options } = params
  const [reason] = sources.flatMap(source => source.reason ?? [])
  const allInPhase = (phase: LogSource['phase']): boolean => sources.every(source => source.phase === phase)
  if (sources.length === 0)
    return createState(
      'No containers yet',
      isSnapshot
        ? `The snapshot has no Pods for ${targetLabel}.`
        : `No Pods found for ${targetLabel}. Logs will appear when a Pod starts.`,
    )
  if (options.previous && (allInPhase('failed') || allInPhase('ended')))
    return createState(
      'No previous logs',
      reason?.message ?? 'No container has restarted, or the node removed the previous logs.',
    )
  if (allInPhase('failed') && reason !== undefined) return createErrorState(input, reason)
  if (allInPhase('waiting'))
    return createState(
      'Waiting to start',
      reason?.message ?? 'No container has started yet. Logs will appear when one does.',
    )
  if (allInPhase('connecting')) return createLoadingState('Loading logs', `Source: ${targetLabel}.`)
  if (allInPhase('retrying'))
    return {
      ...createState('Connection lost', reason?.message ?? 'Reconnecting.'),
      tone: 'warning',
    }
  const rangeSuffix = options.sinceSeconds === null ? '' : ' in the selected time range'
  if (allInPhase('ended'))
    return createState('No logs', `The containers exited and logged nothing${rangeSuffix}.`)
  return createState('No logs yet', `Nothing was logged${rangeSuffix}. New lines will appear here.`)
}

function createErrorState(
  { params, targetLabel }: EmptyLogsInput,
  error: AppErrorBody,
  otherErrors: readonly AppErrorBody[] = [],
): EmptyLogsState {
  if (isNotInSnapshot(error)) return createState('No logs in this snapshot', error.message)
  const causes = [...(error.causes ?? []), ...otherErrors.map(({ message }) => message)]
  if (error.kind === 'denied')
    return {
      ...createState(
        'No permission to read logs',
        `You need permission to list pods and get pods/log in ${describeScope(params)}. Ask your cluster administrator.`,
      ),
      tone: 'unknown',
      causes: [error.message, ...causes],
    }
  return {
    ...createState(error.kind === 'gone' ? `Not found: ${targetLabel}` : 'Cannot load logs', error.message),
    tone: error.kind === 'gone' ? 'warning' : 'bad',
    causes: causes.length === 0 ? undefined : causes,
  }
}

function describeScope({ target }: LogParams): string {
  const namespace = target.type === 'object' ? target.ref.namespace : target.namespace
  return namespace === '' ? 'all namespaces' : `namespace ${namespace}`
}

function createState(title: string, detail: string): EmptyLogsState {
  return { title, detail, isLoading: false, canClearFilter: false }
}

function createLoadingState(title: string, detail: string): EmptyLogsState {
  return { title, detail, isLoading: true, canClearFilter: false }
}
