import { Age, Banner, Button, EmptyState, Loading } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useSnapshot, useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { ContextEntry, SessionDegradation, SessionState } from '#shared/ipc/index.ts'
import { type EntryBannerProps, KubeconfigChangeBanner } from './KubeconfigChangeBanner.tsx'
import { RepositoryBanner } from './Repository.tsx'
import { SnapshotBanner } from './SnapshotProblems.tsx'
import { SnapshotView } from './SnapshotView.tsx'
import { OpenContextDialog, useOpenContext } from './useOpenContext.tsx'

/** Shown instead of a context's views while it is not connected. */
export function ConnectionView({ entry, session }: EntryBannerProps) {
  const opener = useOpenContext()
  const snapshot = useSnapshot(entry.id)
  const reconnect = () => void engine.call('contexts.retry', { context: entry.id })
  const isLoadingOrFailed = snapshot?.status.phase === 'loading' || snapshot?.status.phase === 'failed'
  if (snapshot !== null && (isLoadingOrFailed || session === null || session.phase === 'closed'))
    return (
      <SnapshotView
        entry={entry}
        snapshot={snapshot}
        onOpen={session === null ? () => opener.open(entry) : reconnect}
      />
    )
  const retryButton = (
    <Button variant="primary" autoFocus onPress={reconnect}>
      Retry
    </Button>
  )
  switch (session?.phase) {
    case undefined:
    case 'closed':
      return (
        <>
          <EmptyState
            title={`${entry.label} is not open`}
            detail={`${entry.origin === 'kubeconfig' ? `Gatehouse is not connected to ${entry.server || 'the API server'}. ` : ''}Open the context to connect.`}
            actions={
              <>
                <Button variant="primary" autoFocus onPress={() => opener.open(entry)}>
                  Open
                </Button>
                <Button onPress={() => navigate(urlFor.contexts())}>All contexts</Button>
              </>
            }
          />
          <OpenContextDialog opener={opener} />
        </>
      )
    case 'connecting':
      return <Connecting entry={entry} session={session} />
    case 'loginNeeded':
    case 'unreachable':
      return (
        <EmptyState
          tone={session.phase === 'loginNeeded' ? 'warning' : 'bad'}
          title={
            session.phase === 'loginNeeded' ? `Sign in to ${entry.label}` : `Cannot connect to ${entry.label}`
          }
          detail={session.reason?.message}
          causes={session.reason?.causes}
          actions={retryButton}
        />
      )
    case 'ready':
      return null
  }
}

function Connecting({ entry, session }: { readonly entry: ContextEntry; readonly session: SessionState }) {
  return (
    <Loading
      title={`Connecting to ${entry.label}`}
      detail={
        <>
          Waiting <Age since={session.since} /> for {entry.server}.{' '}
          {entry.signIn.type === 'exec' && `Started the credential plugin ${entry.signIn.command}.`}{' '}
          {session.reason?.message}
        </>
      }
      actions={
        <Button onPress={() => void engine.call('contexts.close', { context: entry.id })}>Cancel</Button>
      }
    />
  )
}

/** Banners for a context's connection state, kubeconfig changes and missing snapshot data. */
export function ConnectionBanner(props: EntryBannerProps) {
  const snapshot = useSnapshot(props.entry.id)
  return (
    <>
      <PhaseBanner {...props} />
      <KubeconfigChangeBanner {...props} />
      {snapshot !== null &&
        (snapshot.repository ? (
          <RepositoryBanner snapshot={snapshot} />
        ) : (
          <SnapshotBanner snapshot={snapshot} />
        ))}
    </>
  )
}

function PhaseBanner({ entry, session }: EntryBannerProps) {
  if (session?.phase === 'ready' && session.degradation !== undefined) {
    return <DegradedBanner entry={entry} degradation={session.degradation} />
  }
  if (session === null || session.phase === 'ready') return null
  const phaseMessages: Record<Exclude<SessionState['phase'], 'ready'>, string> = {
    closed: `Disconnected from ${entry.label}.`,
    connecting: `Reconnecting to ${entry.label}.`,
    loginNeeded: `Sign in to ${entry.label} again.`,
    unreachable: `Cannot connect to ${entry.label}.`,
  }
  return (
    <Banner
      tone={session.phase === 'unreachable' ? 'bad' : 'warning'}
      actions={
        <Button onPress={() => void engine.call('contexts.retry', { context: entry.id })}>Retry now</Button>
      }
    >
      <strong>{phaseMessages[session.phase]}</strong> {ensurePeriod(session.reason?.message ?? '')} Live
      updates stopped <Age since={session.lostAt ?? session.since} /> ago.
    </Banner>
  )
}

/** Server messages do not always end with punctuation. */
function ensurePeriod(message: string): string {
  return message === '' || /[.!?]$/.test(message) ? message : `${message}.`
}

interface DegradedBannerProps {
  readonly entry: ContextEntry
  readonly degradation: SessionDegradation
}

/** Shown when the API server is reachable but is throttling requests or returning errors. */
function DegradedBanner({ entry, degradation }: DegradedBannerProps) {
  const isThrottled = degradation.reason.kind === 'throttled'
  const uid = degradation.reason.flowSchema
  const flowSchemaName = useStream(
    'access.flowSchemaName',
    uid === undefined ? null : { context: entry.id, uid },
  ).value
  const showFlowSchema = () => navigate(urlFor.access(entry.id, { tab: 'flow', schema: uid ?? '' }))
  return (
    <Banner tone="warning" actions={uid && <Button onPress={showFlowSchema}>Show flow control</Button>}>
      <strong>
        {' '}
        {isThrottled
          ? `The API server of ${entry.label} is throttling requests.`
          : `The API server of ${entry.label} is returning errors.`}{' '}
      </strong>{' '}
      {ensurePeriod(degradation.reason.message)} Started <Age since={degradation.since} /> ago. Retrying
      automatically.
      {flowSchemaName && ` The requests match FlowSchema ${flowSchemaName}.`}
    </Banner>
  )
}
