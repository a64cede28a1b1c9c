import { useDock } from '#renderer/components/panels/dock.ts'
import { type Liveness, progressText } from '#renderer/components/table/index.ts'
import { Age, MeaningMark, useAnnouncement } from '#renderer/components/ui/index.ts'
import { kindKey, type ListFacts, listKey, useListFacts } from '#renderer/features/resources/index.ts'
import {
  useConnectionFigures,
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
import { counted } from '#shared/text/index.ts'
import { toggleDock } from './dock/dockFocus.ts'
import { runningForwards, runningTerminals } from './dock/dockTitles.ts'
import { showInDock } from './dock/useDockKeeping.ts'
import styles from './StatusLine.module.css'

/** Shows the current list's watch status, row count and change rate, and connection statistics. */
export function StatusLine({ address }: { readonly address: Address }) {
  const context = 'context' in address ? address.context : null
  const announcement = useAnnouncement()
  return (
    <footer className={styles.line}>
      {context === null ? <AllContexts /> : <OneContext context={context} address={address} />}
      <output className={styles.said}>{announcement}</output>
      {context !== null && <Figures context={context} />}
      <DockCounts />
      {context !== null && <Guard context={context} />}
    </footer>
  )
}

/** Indicates that the context is read-only or simulated. */
function Guard({ context }: { readonly context: ContextId }) {
  const entry = useContextEntry(context)
  if (entry === null) return null
  if (entry.origin === 'snapshot') return <span>read-only</span>
  if (entry.origin === 'sample') return <span>simulated cluster: changes are lost on exit</span>
  return entry.isProtected ? <span>read-only</span> : null
}

/** Counts running terminals and port forwards in all contexts. Each count opens the dock. */
function DockCounts() {
  const terminals = runningTerminals(useTerminals())
  const forwards = runningForwards(useForwards())
  const news = useDock(({ news: keys }) => keys.size)
  const isOpen = useDock(state => state.isOpen)
  return (
    <>
      {terminals > 0 && (
        <button type="button" className={styles.opener} onClick={() => showInDock('terminal')}>
          {counted(terminals, 'terminal')}
        </button>
      )}
      {forwards > 0 && (
        <button type="button" className={styles.opener} onClick={() => showInDock('forwards')}>
          {counted(forwards, 'port forward')}
        </button>
      )}
      {news > 0 && !isOpen && (
        <button type="button" className={styles.opener} onClick={toggleDock}>
          <span className={styles.news} /> new dock activity
        </button>
      )}
    </>
  )
}

function AllContexts() {
  const dumps = useSnapshots() ?? []
  const unread = new Set(
    dumps.filter(({ status }) => status.phase === 'failed').map(({ context }) => context),
  )
  const open = (useSessions() ?? []).filter(
    ({ phase, context }) => phase !== 'closed' && !unread.has(context),
  ).length
  return <span>{open === 0 ? 'no open contexts' : counted(open, 'open context')}</span>
}

function OneContext({ context, address }: { readonly context: ContextId; readonly address: Address }) {
  const entry = useContextEntry(context)
  const session = useSession(context)
  const key = address.view === 'list' ? listKey(context, kindKey(address.resource)) : ''
  const facts = useListFacts(key)
  const fallback = useConnectionFigures(context)?.fallback
  const merged = address.view === 'list' ? address.query.merged.length : 0
  return (
    <>
      <span className={styles.context} data-context-colour={entry?.colour ?? 0}>
        <span title={entry?.name}>{entry?.label ?? context}</span>
      </span>
      {merged > 0 && <span>{`and ${merged} more ${merged === 1 ? 'context' : 'contexts'}`}</span>}
      {session?.userName !== undefined && <span className={styles.user}>{session.userName}</span>}
      {facts !== null && <List facts={facts} isDump={entry?.origin === 'snapshot' && merged === 0} />}
      {(facts === null || fallback === 'listWatch') && <Fallback fallback={fallback} />}
    </>
  )
}

function List({ facts, isDump }: { readonly facts: ListFacts; readonly isDump: boolean }) {
  const { matching, total, changesPerSecond, liveness } = facts
  // The last reported status is stale once the engine disconnects.
  const isCutOff = useEngineConnection().status !== 'ready'
  return (
    <>
      {isCutOff ? <CutOff /> : <LivenessWords liveness={liveness} isDump={isDump} />}
      <span>
        {matching === total
          ? `${progressText(total, null)} ${total === 1 ? 'row' : 'rows'}`
          : `${progressText(total, null)} ${total === 1 ? 'row' : 'rows'} · ${progressText(matching, null)} match`}
      </span>
      {!isCutOff && changesPerSecond > 0 && <span>{paceText(changesPerSecond)}</span>}
    </>
  )
}

function Fallback({ fallback }: { readonly fallback: WatchFallback | undefined }) {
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
          className={styles.warning}
          title="Gatehouse polls every 5 to 30 seconds because watches are forbidden, unsupported, or buffered by a proxy."
        >
          <MeaningMark meaning="warning" />
          polling
        </span>
      )
  }
}

function CutOff() {
  return (
    <span className={styles.warning}>
      <MeaningMark meaning="warning" />
      not live
    </span>
  )
}

function paceText(changesPerSecond: number): string {
  const rounded = Math.max(1, Math.round(changesPerSecond))
  return `${new Intl.NumberFormat().format(rounded)} ${rounded === 1 ? 'change' : 'changes'}/s`
}

interface LivenessWordsProps {
  readonly liveness: Liveness
  /** A snapshot is never live, and a missing kind is not an access error. */
  readonly isDump: boolean
}

function LivenessWords({ liveness, isDump }: LivenessWordsProps) {
  if (isDump && (liveness.state === 'live' || liveness.state === 'absent'))
    return <span>{liveness.state === 'live' ? 'from snapshot' : 'not in snapshot'}</span>
  if ('fallback' in liveness) return <Fallback fallback={liveness.fallback} />
  switch (liveness.state) {
    case 'live':
      return (
        <span className={styles.good}>
          <MeaningMark meaning="good" />
          live
        </span>
      )
    case 'stale':
    case 'relisting':
      return (
        <span className={styles.warning}>
          <MeaningMark meaning="warning" />
          {liveness.state === 'stale' ? 'stale' : 'reloading'} · <Age since={liveness.since} />
        </span>
      )
    case 'loading':
      return <span>{`loading ${progressText(liveness.received, liveness.total)}`}</span>
    case 'waiting':
      return <span>waiting for connection</span>
    case 'absent':
      return (
        <span className={styles.warning}>
          <MeaningMark meaning="warning" /> unavailable{' '}
          {liveness.since !== undefined && (
            <>
              {' '}
              {' · '} <Age since={liveness.since} />{' '}
            </>
          )}
        </span>
      )
    case 'partial':
      return (
        <span className={styles.warning}>
          <MeaningMark meaning="warning" /> some data not live
        </span>
      )
  }
}

function Figures({ context }: { readonly context: ContextId }) {
  const figures = useConnectionFigures(context)
  const isDisconnected = useIsDisconnected(context)
  if (figures === null) return null
  const { watches, requestsUnderWay, medianMillis } = figures
  return (
    <>
      <span>{counted(watches, 'watch', 'watches')}</span>
      {requestsUnderWay > 0 && <span>{counted(requestsUnderWay, 'active request')}</span>}
      {medianMillis !== null && !isDisconnected && (
        <span title="Median API response time">{`${Math.round(medianMillis)} ms`}</span>
      )}
    </>
  )
}
