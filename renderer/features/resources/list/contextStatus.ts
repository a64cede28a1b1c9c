import { formatProgress } from '#renderer/components/table/index.ts'
import type { Tone } from '#renderer/components/ui/index.ts'
import { assertNever, isNotInSnapshot } from '#shared/errors/index.ts'
import type { ContextEntry, SessionState, SourceStatus } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** The display status of one context in a merged list. */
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
  readonly action: 'open' | 'retry' | null
  /** The namespaces that are readable if a cluster-wide list is forbidden. */
  readonly readableNamespaces: readonly string[]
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

const defaults: StatusFields = {
  tone: undefined,
  state: '',
  detail: '',
  action: null,
  readableNamespaces: [],
  isPending: false,
}

function describeSession({ entry, session, statuses, plural }: ContextStatusInput): StatusFields {
  if (session === null || session.phase === 'closed') return describeClosed(entry)
  const reason = session.reason?.message ?? ''
  const staleNote = statuses.some(({ status }) => status.phase === 'stale')
    ? " This context's rows are out of date."
    : ''
  switch (session.phase) {
    case 'loginNeeded':
      return {
        ...defaults,
        tone: 'warning',
        state: 'login required',
        detail: reason + staleNote,
        action: 'retry',
      }
    case 'unreachable':
      return {
        ...defaults,
        tone: 'bad',
        state: 'unreachable',
        detail: reason + staleNote,
        action: 'retry',
      }
    case 'connecting':
      return { ...defaults, state: 'connecting', detail: reason + staleNote, isPending: true }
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
    return {
      ...defaults,
      tone: 'warning',
      state: 'context not found',
      detail: 'The context is no longer in any kubeconfig file.',
    }
  if (entry.problem !== undefined)
    return { ...defaults, tone: 'bad', state: 'cannot open', detail: entry.problem.message }
  return {
    ...defaults,
    tone: 'unknown',
    state: 'not open',
    detail: `Gatehouse is not connected to ${entry.server === '' ? 'the API server' : entry.server}.`,
    action: 'open',
  }
}

function describeSource({ status, resource, namespace }: SourceStatus, plural: string): StatusFields {
  const namespaceSuffix = namespace === '' ? '' : ` in namespace ${namespace}`
  switch (status.phase) {
    case 'live':
      if (status.partial)
        return { ...defaults, tone: 'unknown', state: 'incomplete', detail: status.partial.message }
      if (status.fallback === 'unconfirmed') return { ...defaults, state: 'starting watch', isPending: true }
      if (status.fallback === 'polling')
        return {
          ...defaults,
          tone: 'warning',
          state: 'polling',
          detail: 'Changes can take up to 30 seconds to appear.',
        }
      return {
        ...defaults,
        tone: 'good',
        state: 'live',
        detail:
          resource === undefined ? '' : `Using ${resource.version}, the version that this cluster serves.`,
      }
    case 'waiting':
      return { ...defaults, state: 'waiting', isPending: true }
    case 'loading':
      return {
        ...defaults,
        state: `loading ${formatProgress(status.received, status.total)}`,
        isPending: true,
      }
    case 'relisting':
      return {
        ...defaults,
        tone: 'warning',
        state: 'reloading',
        detail: `This context's rows are out of date. Loaded ${formatProgress(status.received, status.total)}.`,
      }
    case 'stale':
      return {
        ...defaults,
        tone: 'warning',
        state: 'stale',
        detail: `${status.reason.message} This context's rows are out of date.`,
        action: 'retry',
      }
    case 'denied':
      return {
        ...defaults,
        tone: 'unknown',
        state: 'forbidden',
        detail: deniedText(status.error.message, status.readableNamespaces),
        readableNamespaces: status.readableNamespaces,
      }
    case 'loginNeeded':
      return {
        ...defaults,
        tone: 'warning',
        state: 'login required',
        detail: status.error.message,
        action: 'retry',
      }
    case 'kindGone':
      if (isNotInSnapshot(status.error))
        return { ...defaults, tone: 'unknown', state: 'not in snapshot', detail: status.error.message }
      return {
        ...defaults,
        tone: 'warning',
        state: 'kind not served',
        detail: `This cluster does not serve ${plural}.`,
      }
    case 'failed':
      return {
        ...defaults,
        tone: 'bad',
        state: `failed to load${namespaceSuffix}`,
        detail: status.error.message,
        action: status.error.kind === 'invalid' ? null : 'retry',
      }
    default:
      return assertNever(status)
  }
}

function deniedText(message: string, readable: readonly string[]): string {
  if (readable.length === 0) return message
  const scope = readable.length === 1 ? `namespace ${readable[0]}` : `namespaces ${readable.join(', ')}`
  return `${message} Showing only ${scope}.`
}

const severityOrder: readonly (Tone | undefined)[] = ['bad', 'warning', 'unknown', undefined, 'good']

/** Returns the most severe status among a context's namespaces. */
function pickWorst(statuses: readonly StatusFields[]): StatusFields {
  const [first = { ...defaults, state: 'waiting', isPending: true }] = [...statuses].sort(
    (a, b) => severityOrder.indexOf(a.tone) - severityOrder.indexOf(b.tone),
  )
  return first
}

/** For example `Live updates from 3 of 5 contexts`. */
export function summaryText(statuses: readonly ContextListStatus[]): string {
  const live = statuses.filter(({ tone }) => tone === 'good').length
  return live === statuses.length
    ? `Live updates from all ${statuses.length} contexts`
    : `Live updates from ${live} of ${statuses.length} contexts`
}
