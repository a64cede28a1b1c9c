import type { Tone } from '#renderer/components/ui/index.ts'
import { type AppErrorBody, assertNever, isNotInSnapshot } from '#shared/errors/index.ts'
import type { SourcePhase, SourceStatus, WatchFallback } from '#shared/ipc/index.ts'
import { explainForbidden } from '#shared/rbac/forbidden.ts'

interface Progress {
  readonly received: number
  readonly total: number | null
}

/** The freshness of a list, which is the worst status among the watches that supply its rows. */
export type SyncStatus =
  | { readonly state: 'live'; readonly fallback?: WatchFallback }
  | { readonly state: 'waiting' }
  | ({ readonly state: 'loading' } & Progress)
  | {
      readonly state: 'stale'
      readonly since: number
      readonly reason: AppErrorBody
      readonly retryAt: number | null
    }
  | ({ readonly state: 'relisting'; readonly since: number } & Progress)
  /** Some sources are unavailable and the rest are live. */
  | { readonly state: 'partial'; readonly fallback?: WatchFallback }
  /** All sources are unavailable. `since` is set if old rows are still shown. */
  | { readonly state: 'absent'; readonly since?: number }

/** A problem with one or more sources, and the available remedies. */
export interface Notice {
  readonly tone: Tone
  readonly title: string
  readonly detail: string
  readonly causes: readonly string[]
  /** Namespaces to offer instead. */
  readonly readableNamespaces: readonly string[]
  readonly sources: readonly SourceStatus[]
  readonly canRetry: boolean
  /** The server rejected the request as invalid, usually because of a selector. */
  readonly isInvalidRequest: boolean
}

export function getWatchStatus(sources: readonly SourceStatus[]): SyncStatus {
  const statuses = sources.map(source => source.status)
  const stale = findOldest(statuses.filter(status => status.phase === 'stale'))
  if (stale !== undefined)
    return { state: 'stale', since: stale.since, reason: stale.reason, retryAt: stale.retryAt }
  const relisting = statuses.filter(status => status.phase === 'relisting')
  const oldestRelist = findOldest(relisting)
  if (oldestRelist !== undefined)
    return { state: 'relisting', since: oldestRelist.since, ...sumProgress(relisting) }
  const loading = statuses.filter(status => status.phase === 'loading')
  if (loading.length > 0) return { state: 'loading', ...sumProgress(loading) }
  if (statuses.some(status => status.phase === 'waiting')) return { state: 'waiting' }
  const fallback = (['polling', 'unconfirmed'] as const).find(candidate =>
    statuses.some(status => status.phase === 'live' && status.fallback === candidate),
  )
  if (statuses.every(status => status.phase === 'live'))
    return { state: 'live', ...(fallback && { fallback }) }
  if (statuses.some(status => status.phase === 'live'))
    return { state: 'partial', ...(fallback && { fallback }) }
  const oldestData = findOldest(
    statuses.flatMap(status =>
      'since' in status && status.since !== undefined ? [{ since: status.since }] : [],
    ),
  )
  return { state: 'absent', ...oldestData }
}

function findOldest<T extends { readonly since: number }>(items: readonly T[]): T | undefined {
  return items.reduce<T | undefined>((a, b) => (a === undefined || b.since < a.since ? b : a), undefined)
}

function sumProgress(items: readonly Progress[]): Progress {
  const received = items.reduce((sum, item) => sum + item.received, 0)
  const total = items.reduce<number | null>(
    (sum, item) => (sum === null || item.total === null ? null : sum + item.total),
    0,
  )
  return { received, total }
}

/** `4,500 of 10,231`, or `4,500` while the total is not known. */
export function formatProgress(received: number, total: number | null): string {
  if (total === null) return received.toLocaleString()
  return `${received.toLocaleString()} of ${Math.max(total, received).toLocaleString()}`
}

/**
 * Returns one notice per distinct problem. Error messages already name the verb, resource and scope.
 * @param plural The kind's plural name, used in titles.
 */
export function getNotices(
  sources: readonly SourceStatus[],
  plural: string,
  isNamespaced = true,
): readonly Notice[] {
  const notices = new Map<string, Notice>()
  for (const source of sources) {
    const notice = toNotice(source, plural, isNamespaced)
    if (notice === null) continue
    const key = `${notice.title} ${notice.detail}`
    const existing = notices.get(key)
    if (existing === undefined) notices.set(key, notice)
    else {
      const readableNamespaces = [...new Set([...existing.readableNamespaces, ...notice.readableNamespaces])]
      notices.set(key, { ...existing, sources: [...existing.sources, source], readableNamespaces })
    }
  }
  return [...notices.values()]
}

function toNotice(source: SourceStatus, plural: string, isNamespaced: boolean): Notice | null {
  const { status } = source
  const createNotice = (error: AppErrorBody, tone: Tone, title: string): Notice => ({
    tone,
    title,
    detail:
      ensurePeriod(explainForbidden(error.message)) +
      (hasStaleRows(status) ? ' These rows may be out of date.' : ''),
    causes: error.causes ?? [],
    readableNamespaces: status.phase === 'denied' ? status.readableNamespaces : [],
    sources: [source],
    canRetry: status.phase === 'loginNeeded' || (status.phase === 'failed' && error.kind !== 'invalid'),
    isInvalidRequest: error.kind === 'invalid' && status.phase !== 'live',
  })
  switch (status.phase) {
    case 'live':
      return status.partialError === undefined
        ? null
        : createNotice(status.partialError, 'unknown', 'Incomplete list')
    case 'waiting':
    case 'loading':
    case 'stale':
    case 'relisting':
      return null
    case 'denied': {
      const scope = isNamespaced ? ` ${formatScope(source.namespace)}` : ''
      return createNotice(status.error, 'unknown', `No permission to list ${plural}${scope}`)
    }
    case 'loginNeeded':
      return createNotice(status.error, 'warning', 'Login required')
    case 'kindNotFound':
      if (isNotInSnapshot(status.error))
        return createNotice(status.error, 'unknown', `The snapshot contains no ${plural}`)
      return {
        ...createNotice(status.error, 'warning', `This cluster does not serve ${plural}`),
        detail: 'The resource name may be wrong, or its CRD may have been deleted.',
        causes: [status.error.message],
      }
    case 'failed':
      return createNotice(status.error, 'bad', `Could not load ${plural}`)
    default:
      return assertNever(status)
  }
}

function hasStaleRows(status: SourcePhase): boolean {
  return 'since' in status && status.since !== undefined
}

function formatScope(namespace: string): string {
  return namespace === '' ? 'in all namespaces' : `in namespace ${namespace}`
}

/** Server messages may lack a final period, which is needed before appending another sentence. */
export function ensurePeriod(message: string): string {
  return /[.!?…]$/.test(message.trimEnd()) ? message : `${message}.`
}
