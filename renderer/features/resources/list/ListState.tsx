import {
  ensurePeriod,
  formatProgress,
  getNotices,
  getWatchStatus,
  type Notice,
  type TableSnapshot,
} from '#renderer/components/table/index.ts'
import {
  Age,
  Banner,
  Button,
  EmptyState,
  ErrorState,
  useDelay,
  useNow,
} from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry, useIsDisconnected } from '#renderer/platform/live/index.ts'
import { type ListQuery, navigate, urlFor } from '#renderer/routing/index.ts'
import type { SourceStatus } from '#shared/ipc/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import { getEmptyReason } from './emptyReason.ts'

export interface ListStateProps {
  readonly snapshot: TableSnapshot
  readonly plural: string
  readonly isNamespaced: boolean
  readonly getContextName: (context: ContextId) => string
  readonly onChange: (patch: Partial<ListQuery>) => void
}

/** Banners for stale data and for sources that could not be loaded. */
export function ListNotices({
  snapshot,
  plural,
  isNamespaced,
  getContextName,
  isEmpty,
}: Omit<ListStateProps, 'onChange'> & { readonly isEmpty: boolean }) {
  const isDisconnected = useIsDisconnected(snapshot.sources[0]?.context ?? '')
  const syncStatus = isDisconnected ? null : getWatchStatus(snapshot.sources)
  // If there are no rows, the empty state shows the notices instead.
  const notices = isEmpty
    ? []
    : getNotices(snapshot.sources, plural, isNamespaced).filter(
        ({ canRetry }) => !(isDisconnected && canRetry),
      )
  return (
    <>
      {syncStatus?.state === 'stale' && (
        <Banner
          tone="warning"
          actions={<RetryButton contexts={snapshot.sources.map(({ context }) => context)} />}
        >
          <strong>Not live.</strong> This data is <Age since={syncStatus.since} /> old.{' '}
          {ensurePeriod(syncStatus.reason.message)}
          {syncStatus.retryAt !== null && <RetryCountdown retryAt={syncStatus.retryAt} />}
        </Banner>
      )}
      {syncStatus?.state === 'relisting' && (
        <Banner tone="warning">
          <strong>Reloading.</strong> This data is <Age since={syncStatus.since} /> old. Loaded{' '}
          {formatProgress(syncStatus.received, syncStatus.total)}.
        </Banner>
      )}
      {notices.map(notice => (
        <Banner
          key={notice.title}
          tone={notice.tone}
          actions={notice.canRetry ? <RetryButton contexts={contextsOf(notice)} /> : undefined}
        >
          {notice.readableNamespaces.length > 0 ? (
            `Showing only the namespaces where you can list ${plural}: ${notice.readableNamespaces.join(', ')}.`
          ) : (
            <>
              <strong>{notice.title}.</strong> {notice.detail} {formatContextNames(notice, getContextName)}
            </>
          )}
        </Banner>
      ))}
    </>
  )
}

/** Shown instead of the table when there are no rows. */
export function ListEmptyState({
  snapshot,
  plural,
  isNamespaced,
  query,
  getContextName,
  onChange,
  resource,
}: ListStateProps & { readonly query: ListQuery; readonly resource: Resource }) {
  const hasDelayElapsed = useDelay(200)
  const isDisconnected = useIsDisconnected(snapshot.sources[0]?.context ?? '')
  const [source] = snapshot.sources
  const isOfflineSnapshot =
    useContextEntry(source?.context ?? '')?.origin === 'snapshot' && query.merged.length === 0
  // A multi-context list shows each context's status in `SourceStrip` instead.
  const [notice] = query.merged.length > 0 ? [] : getNotices(snapshot.sources, plural, isNamespaced)
  if (snapshot.error !== null) {
    return (
      <ErrorState
        title={`Could not load ${plural}`}
        actions={<ClearSelectors onChange={onChange} />}
        error={snapshot.error}
      />
    )
  }
  if (isDisconnected && notice?.canRetry === true) {
    return (
      <EmptyState
        title={`${plural} will load after reconnecting`}
        detail="The connection banner shows the error."
      />
    )
  }
  if (notice !== undefined) {
    return (
      <EmptyState
        tone={notice.tone}
        title={notice.title}
        detail={`${notice.detail} ${formatContextNames(notice, getContextName)} ${isNamespaced && isDeniedClusterWide(notice) ? 'If you have access to a specific namespace, enter its name in the Namespaces menu.' : ''}`}
        causes={notice.causes}
        actions={<NoticeActions notice={notice} onChange={onChange} resource={resource} />}
      />
    )
  }
  const reason = getEmptyReason(snapshot, query, plural, isOfflineSnapshot)
  // Delay transient states by 200 ms to avoid flicker.
  if (reason.isTransient && !hasDelayElapsed) return null
  return (
    <EmptyState
      title={reason.title}
      detail={reason.detail}
      actions={
        reason.canClear ? (
          <>
            {query.filter !== '' && <Button onPress={() => onChange({ filter: '' })}>Clear filter</Button>}
            {(query.labelSelector !== '' || query.fieldSelector !== '') && (
              <ClearSelectors onChange={onChange} />
            )}
            {query.namespaces.length > 0 && (
              <Button onPress={() => onChange({ namespaces: [] })}>All namespaces</Button>
            )}
          </>
        ) : undefined
      }
    />
  )
}

function isDeniedClusterWide({ sources }: Notice): boolean {
  return sources.some(({ status, namespace }) => status.phase === 'denied' && namespace === '')
}

interface NoticeActionsProps {
  readonly resource: Resource
  readonly notice: Notice
  readonly onChange: ListStateProps['onChange']
}

function NoticeActions({ notice, onChange, resource }: NoticeActionsProps) {
  const { readableNamespaces } = notice
  const showPermissions = ({ context, namespace }: SourceStatus) =>
    navigate(urlFor.forbidden(context, 'list', { resource, namespace, name: '' }))
  const deniedSource = notice.sources.find(({ status }) => status.phase === 'denied')
  return (
    <>
      {readableNamespaces.length > 1 && (
        <Button variant="primary" onPress={() => onChange({ namespaces: readableNamespaces })}>
          {`Show ${readableNamespaces.length} accessible namespaces`}
        </Button>
      )}
      {readableNamespaces.slice(0, 8).map(namespace => (
        <Button key={namespace} onPress={() => onChange({ namespaces: [namespace] })}>
          {`Namespace ${namespace}`}
        </Button>
      ))}
      {deniedSource && <Button onPress={() => showPermissions(deniedSource)}>Check permissions</Button>}
      {notice.canRetry && <RetryButton contexts={contextsOf(notice)} />}
      {notice.isInvalidRequest && <ClearSelectors onChange={onChange} />}
    </>
  )
}

function RetryButton({ contexts }: { readonly contexts: readonly ContextId[] }) {
  const retry = () => {
    for (const context of new Set(contexts)) void engine.call('contexts.retry', { context })
  }
  return <Button onPress={retry}>Retry</Button>
}

function RetryCountdown({ retryAt }: { readonly retryAt: number }) {
  const now = useNow(1000)
  return retryAt > now ? ` Retrying in ${Math.ceil((retryAt - now) / 1000)} s.` : ' Retrying…'
}

function contextsOf(notice: Notice): readonly ContextId[] {
  return notice.sources.map(({ context }) => context)
}

function formatContextNames(notice: Notice, getContextName: (context: ContextId) => string): string {
  const names = new Set(notice.sources.map(({ context }) => getContextName(context)))
  return names.size > 1 ? `(${[...names].join(', ')})` : ''
}

function ClearSelectors({ onChange }: Pick<ListStateProps, 'onChange'>) {
  return <Button onPress={() => onChange({ labelSelector: '', fieldSelector: '' })}>Clear selectors</Button>
}
