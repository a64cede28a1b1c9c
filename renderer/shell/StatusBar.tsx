import type { ReactNode } from 'react'
import { useDock } from '#renderer/components/panels/dock.ts'
import { formatProgress, type SyncStatus } from '#renderer/components/table/index.ts'
import { Age, StatusIcon, useAnnouncement } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { kindKey, type ListStats, listKey, useListStats } from '#renderer/features/resources/index.ts'
import {
  useConnectionStats,
  useContextEntry,
  useEngineConnection,
  useForwards,
  useIsDisconnected,
  useSession,
  useSessions,
  useSnapshots,
  useTerminals,
} from '#renderer/platform/live/index.ts'
import type { Address } from '#renderer/routing/index.ts'
import type { WatchFallback } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { toggleDock } from './dock/dockFocus.ts'
import { countActiveForwards, countActiveTerminals } from './dock/dockTitles.ts'
import { showInDock } from './dock/useDockSync.ts'
import styles from './StatusBar.module.css'

/** Shows the current list's watch status, row count and change rate, and connection statistics. */
export function StatusBar({ address }: { readonly address: Address }) {
  const context = 'context' in address ? address.context : null
  const announcement = useAnnouncement()
  return (
    <footer className={styles.line}>
      {context === null ? <OpenContextCount /> : <ContextStatus context={context} address={address} />}
      <output className={styles.announcement}>{announcement}</output>
      {context !== null && <ConnectionSummary context={context} />}
      <DockCounts />
      {context !== null && <ContextMode context={context} />}
    </footer>
  )
}

/** Indicates that the context is read-only or simulated. */
function ContextMode({ context }: ContextProps) {
  const entry = useContextEntry(context)
  if (entry === null) return null
  if (entry.origin === 'snapshot') return <span>read-only</span>
  if (entry.origin === 'sample') return <span>simulated cluster: changes are lost on exit</span>
  return entry.isReadOnly ? <span>read-only</span> : null
}

/** Counts running terminals and port forwards in all contexts. Each count opens the dock. */
function DockCounts() {
  const terminalCount = countActiveTerminals(useTerminals())
  const forwardCount = countActiveForwards(useForwards())
  const unreadCount = useDock(state => state.unread.size)
  const isOpen = useDock(state => state.isOpen)
  return (
    <>
      {terminalCount > 0 && (
        <button type="button" className={styles.dockButton} onClick={() => showInDock('terminal')}>
          {pluralize(terminalCount, 'terminal')}
        </button>
      )}
      {forwardCount > 0 && (
        <button type="button" className={styles.dockButton} onClick={() => showInDock('forwards')}>
          {pluralize(forwardCount, 'port forward')}
        </button>
      )}
      {unreadCount > 0 && !isOpen && (
        <button type="button" className={styles.dockButton} onClick={toggleDock}>
          <span className="activity-dot" /> new dock activity
        </button>
      )}
    </>
  )
}

function OpenContextCount() {
  const snapshots = useSnapshots() ?? []
  const failedSnapshots = new Set(
    snapshots.filter(({ status }) => status.phase === 'failed').map(({ context }) => context),
  )
  const openCount = (useSessions() ?? []).filter(
    ({ phase, context }) => phase !== 'closed' && !failedSnapshots.has(context),
  ).length
  return <span>{openCount === 0 ? 'no open contexts' : pluralize(openCount, 'open context')}</span>
}

function ContextStatus({ context, address }: { readonly context: ContextId; readonly address: Address }) {
  const entry = useContextEntry(context)
  const session = useSession(context)
  const key = address.view === 'list' ? listKey(context, kindKey(address.resource)) : ''
  const stats = useListStats(key)
  const fallback = useConnectionStats(context)?.fallback
  const otherContextCount = address.view === 'list' ? address.query.merged.length : 0
  return (
    <>
      <span className={styles.context} data-context-color={entry?.color ?? 0}>
        <span className="context-dot" />
        <span title={entry?.name}>{entry?.label ?? context}</span>
      </span>
      {otherContextCount > 0 && (
        <span>{`and ${otherContextCount} more ${otherContextCount === 1 ? 'context' : 'contexts'}`}</span>
      )}
      {session?.userName !== undefined && <span className={styles.user}>{session.userName}</span>}
      {stats !== null && (
        <ListStatus stats={stats} isSnapshot={entry?.origin === 'snapshot' && otherContextCount === 0} />
      )}
      {(stats === null || fallback === 'listWatch') && <WatchFallbackLabel fallback={fallback} />}
    </>
  )
}

function ListStatus({ stats, isSnapshot }: { readonly stats: ListStats; readonly isSnapshot: boolean }) {
  const { matchCount, total, changesPerSecond, syncStatus } = stats
  // The last reported status is stale once the engine disconnects.
  const isDisconnected = useEngineConnection().status !== 'ready'
  return (
    <>
      {isDisconnected ? (
        <Warning>not live</Warning>
      ) : (
        <SyncStatusLabel syncStatus={syncStatus} isSnapshot={isSnapshot} />
      )}
      <span>
        {`${formatProgress(total, null)} ${total === 1 ? 'row' : 'rows'}`}
        {matchCount !== total && ` · ${formatProgress(matchCount, null)} match`}
      </span>
      {!isDisconnected && changesPerSecond > 0 && <span>{formatChangeRate(changesPerSecond)}</span>}
    </>
  )
}

function WatchFallbackLabel({ fallback }: { readonly fallback: WatchFallback | undefined }) {
  switch (fallback) {
    case undefined:
      return null
    case 'unconfirmed':
      return <span>starting watch</span>
    case 'listWatch':
      return (
        <span title="Streaming lists (WatchList) are unavailable, so Gatehouse sends a list request and then a watch request. Changes still appear immediately.">
          list and watch
        </span>
      )
    case 'polling':
      return (
        <span
          className="icon-label tone-text"
          data-tone="warning"
          title="Gatehouse polls every 5 to 30 seconds because watches are forbidden, unsupported, or buffered by a proxy."
        >
          <StatusIcon tone="warning" />
          polling
        </span>
      )
  }
}

function formatChangeRate(changesPerSecond: number): string {
  const rounded = Math.max(1, Math.round(changesPerSecond))
  return `${new Intl.NumberFormat().format(rounded)} ${rounded === 1 ? 'change' : 'changes'}/s`
}

interface SyncStatusLabelProps {
  readonly syncStatus: SyncStatus
  /** A snapshot is never live, and a missing kind is not an access error. */
  readonly isSnapshot: boolean
}

function SyncStatusLabel({ syncStatus, isSnapshot }: SyncStatusLabelProps) {
  if (isSnapshot && (syncStatus.state === 'live' || syncStatus.state === 'absent'))
    return <span>{syncStatus.state === 'live' ? 'from snapshot' : 'not in snapshot'}</span>
  if ('fallback' in syncStatus) return <WatchFallbackLabel fallback={syncStatus.fallback} />
  switch (syncStatus.state) {
    case 'live':
      return (
        <span className="icon-label tone-text" data-tone="good">
          <StatusIcon tone="good" />
          live
        </span>
      )
    case 'stale':
    case 'relisting':
      return (
        <Warning>
          {syncStatus.state === 'stale' ? 'stale' : 'reloading'} · <Age since={syncStatus.since} />
        </Warning>
      )
    case 'loading':
      return <span>{`loading ${formatProgress(syncStatus.received, syncStatus.total)}`}</span>
    case 'waiting':
      return <span>waiting for connection</span>
    case 'absent':
      return (
        <Warning>
          unavailable{' '}
          {syncStatus.since !== undefined && (
            <>
              {' '}
              {' · '} <Age since={syncStatus.since} />{' '}
            </>
          )}
        </Warning>
      )
    case 'partial':
      return <Warning>some data not live</Warning>
  }
}

function ConnectionSummary({ context }: ContextProps) {
  const stats = useConnectionStats(context)
  const isDisconnected = useIsDisconnected(context)
  if (stats === null) return null
  const { watches, requestsInFlight, medianMs } = stats
  return (
    <>
      <span>{pluralize(watches, 'watch', 'watches')}</span>
      {requestsInFlight > 0 && <span>{pluralize(requestsInFlight, 'active request')}</span>}
      {medianMs !== null && !isDisconnected && (
        <span title="Median API response time">{`${Math.round(medianMs)} ms`}</span>
      )}
    </>
  )
}

function Warning({ children }: { readonly children: ReactNode }) {
  return (
    <span className="icon-label tone-text" data-tone="warning">
      <StatusIcon tone="warning" /> {children}
    </span>
  )
}
