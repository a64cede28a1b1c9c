import { formatProgress } from '#renderer/components/table/index.ts'
import type { Tone } from '#renderer/components/ui/index.ts'
import { assertNever, isNotInSnapshot } from '#shared/errors/index.ts'
import type { ContextEntry, SessionState, SourceStatus } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

type Action = 'open' | 'retry' | null

/** The display status of one context in a list that combines several contexts. */
export interface ContextListStatus {
  readonly context: ContextId
  readonly name: string
  /** An index into the context color palette. */
  readonly color: number
  /** Undefined while connecting or loading. */
  readonly tone: Tone | undefined
  /** A short label, such as `live`, `not open` or `login required`. */
  readonly state: string
  /** An explanation of the state. May be empty. */
  readonly detail: string
  readonly action: Action
  /** True while connecting or loading. */
  readonly isPending: boolean
}

export interface ContextStatusInput {
  readonly context: ContextId
  readonly entry: ContextEntry | null
  readonly session: SessionState | null
  readonly statuses: readonly SourceStatus[]
  readonly plural: string
}

type StatusFields = Omit<ContextListStatus, 'context' | 'name' | 'color'>

/** Derives a context's status from its kubeconfig entry, its connection and its list sources. */
export function getContextListStatus(input: ContextStatusInput): ContextListStatus {
  const { context, entry } = input
  return { context, name: entry?.label ?? context, color: entry?.color ?? 0, ...describeSession(input) }
}

function createStatus(tone: Tone, state: string, detail: string, action: Action = null): StatusFields {
  return { tone, state, detail, action, isPending: false }
}

function createPendingStatus(state: string, detail = ''): StatusFields {
  return { tone: undefined, state, detail, action: null, isPending: true }
}

function describeSession({ entry, session, statuses, plural }: ContextStatusInput): StatusFields {
  if (session === null || session.phase === 'closed') return describeClosed(entry)
  const reason = session.reason?.message ?? ''
  const staleNote = statuses.some(({ status }) => status.phase === 'stale')
    ? " This context's rows are out of date."
    : ''
  switch (session.phase) {
    case 'loginNeeded':
      return createStatus('warning', 'login required', reason + staleNote, 'retry')
    case 'unreachable':
      return createStatus('bad', 'unreachable', reason + staleNote, 'retry')
    case 'connecting':
      return createPendingStatus('connecting', reason + staleNote)
    case 'ready':
      return relabelSnapshot(entry, pickWorst(statuses.map(status => describeSource(status, plural))))
    default:
      return assertNever(session.phase)
  }
}

/** A snapshot is static, so it is not labeled as live. */
function relabelSnapshot(entry: ContextEntry | null, status: StatusFields): StatusFields {
  return entry?.origin === 'snapshot' && status.state === 'live' ? { ...status, state: 'snapshot' } : status
}

function describeClosed(entry: ContextEntry | null): StatusFields {
  if (entry === null)
    return createStatus('warning', 'context not found', 'The context is no longer in any kubeconfig file.')
  if (entry.problem !== undefined) return createStatus('bad', 'cannot open', entry.problem.message)
  return createStatus(
    'unknown',
    'not open',
    `Gatehouse is not connected to ${entry.server === '' ? 'the API server' : entry.server}.`,
    'open',
  )
}

function describeSource({ status, resource, namespace }: SourceStatus, plural: string): StatusFields {
  const namespaceSuffix = namespace === '' ? '' : ` in namespace ${namespace}`
  switch (status.phase) {
    case 'live':
      if (status.partialError) return createStatus('unknown', 'incomplete', status.partialError.message)
      if (status.fallback === 'unconfirmed') return createPendingStatus('starting watch')
      if (status.fallback === 'polling')
        return createStatus('warning', 'polling', 'Changes can take up to 30 seconds to appear.')
      return createStatus(
        'good',
        'live',
        resource ? `Using ${resource.version}, the version that this cluster serves.` : '',
      )
    case 'waiting':
      return createPendingStatus('waiting')
    case 'loading':
      return createPendingStatus(`loading ${formatProgress(status.received, status.total)}`)
    case 'relisting':
      return createStatus(
        'warning',
        'reloading',
        `This context's rows are out of date. Loaded ${formatProgress(status.received, status.total)}.`,
      )
    case 'stale':
      return createStatus(
        'warning',
        'stale',
        `${status.reason.message} This context's rows are out of date.`,
        'retry',
      )
    case 'denied':
      return createStatus(
        'unknown',
        'forbidden',
        formatForbidden(status.error.message, status.readableNamespaces),
      )
    case 'loginNeeded':
      return createStatus('warning', 'login required', status.error.message, 'retry')
    case 'kindNotFound':
      if (isNotInSnapshot(status.error))
        return createStatus('unknown', 'not in snapshot', status.error.message)
      return createStatus('warning', 'kind not served', `This cluster does not serve ${plural}.`)
    case 'failed':
      return createStatus(
        'bad',
        `failed to load${namespaceSuffix}`,
        status.error.message,
        status.error.kind === 'invalid' ? null : 'retry',
      )
    default:
      return assertNever(status)
  }
}

function formatForbidden(message: string, namespaces: readonly string[]): string {
  if (namespaces.length === 0) return message
  const scope = namespaces.length === 1 ? `namespace ${namespaces[0]}` : `namespaces ${namespaces.join(', ')}`
  return `${message} Showing only ${scope}.`
}

const severityOrder: readonly (Tone | undefined)[] = ['bad', 'warning', 'unknown', undefined, 'good']

/** Returns the most severe status among a context's namespaces. */
function pickWorst(statuses: readonly StatusFields[]): StatusFields {
  const [worst = createPendingStatus('waiting')] = [...statuses].sort(
    (a, b) => severityOrder.indexOf(a.tone) - severityOrder.indexOf(b.tone),
  )
  return worst
}

/** For example `Live updates from 3 of 5 contexts`. */
export function formatStatusSummary(statuses: readonly ContextListStatus[]): string {
  const liveCount = statuses.filter(({ tone }) => tone === 'good').length
  return liveCount === statuses.length
    ? `Live updates from all ${statuses.length} contexts`
    : `Live updates from ${liveCount} of ${statuses.length} contexts`
}
