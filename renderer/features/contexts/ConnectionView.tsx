import { Age, Banner, Button, EmptyState, useLater } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useSnapshot, useStream } from '#renderer/platform/live/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import type { ContextEntry, SessionState, SessionTrouble } from '#shared/ipc/index.ts'
import { DumpBanner } from './DumpProblems.tsx'
import { EntryBanner } from './EntryBanner.tsx'
import { OpenDialog, useOpenContext } from './opening.tsx'
import { SnapshotView } from './SnapshotView.tsx'

export interface ConnectionViewProps {
  readonly entry: ContextEntry
  readonly session: SessionState | null
}

/** Shown instead of a context's views while it is not connected. */
export function ConnectionView({ entry, session }: ConnectionViewProps) {
  const opening = useOpenContext()
  const snapshot = useSnapshot(entry.id)
  const again = () => void engine.call('contexts.retry', { context: entry.id })
  const isReading = snapshot?.status.phase === 'reading' || snapshot?.status.phase === 'failed'
  if (snapshot !== null && (isReading || session === null || session.phase === 'closed'))
    return (
      <SnapshotView
        entry={entry}
        snapshot={snapshot}
        onOpen={session === null ? () => opening.open(entry) : again}
      />
    )
  const retry = (
    <Button look="primary" autoFocus onPress={again}>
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
                <Button look="primary" autoFocus onPress={() => opening.open(entry)}>
                  Open
                </Button>
                <Button onPress={() => navigate(addressOf.contexts())}>All contexts</Button>
              </>
            }
          />
          <OpenDialog opening={opening} />
        </>
      )
    case 'connecting':
      return <Connecting entry={entry} session={session} />
    case 'loginNeeded':
      return (
        <EmptyState
          meaning="warning"
          title={`Sign in to ${entry.label}`}
          detail={session.reason?.message}
          causes={session.reason?.causes}
          actions={retry}
        />
      )
    case 'unreachable':
      return (
        <EmptyState
          meaning="bad"
          title={`Cannot connect to ${entry.label}`}
          detail={session.reason?.message}
          causes={session.reason?.causes}
          actions={retry}
        />
      )
    case 'ready':
      return null
  }
}

function Connecting({ entry, session }: { readonly entry: ContextEntry; readonly session: SessionState }) {
  // Most connections finish within 200 ms, so wait that long to avoid flicker.
  const isPatient = useLater(200)
  if (!isPatient) return null
  return (
    <EmptyState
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
export function ConnectionBanner(props: ConnectionViewProps) {
  const snapshot = useSnapshot(props.entry.id)
  return (
    <>
      <PhaseBanner {...props} />
      <EntryBanner {...props} />
      {snapshot !== null && <DumpBanner snapshot={snapshot} />}
    </>
  )
}

function PhaseBanner({ entry, session }: ConnectionViewProps) {
  if (session?.phase === 'ready' && session.trouble !== undefined) {
    return <TroubleBanner entry={entry} trouble={session.trouble} />
  }
  if (session === null || session.phase === 'ready') return null
  const text: Record<Exclude<SessionState['phase'], 'ready'>, string> = {
    closed: `Disconnected from ${entry.label}.`,
    connecting: `Reconnecting to ${entry.label}.`,
    loginNeeded: `Sign in to ${entry.label} again.`,
    unreachable: `Cannot connect to ${entry.label}.`,
  }
  return (
    <Banner
      meaning={session.phase === 'unreachable' ? 'bad' : 'warning'}
      actions={
        <Button onPress={() => void engine.call('contexts.retry', { context: entry.id })}>Retry now</Button>
      }
    >
      <strong>{text[session.phase]}</strong> {ended(session.reason?.message ?? '')} Live updates stopped{' '}
      <Age since={session.lostAt ?? session.since} /> ago.
    </Banner>
  )
}

/** Server messages do not always end with punctuation. */
function ended(message: string): string {
  return message === '' || /[.!?]$/.test(message) ? message : `${message}.`
}

/** Shown when the API server is reachable but is throttling requests or returning errors. */
function TroubleBanner({
  entry,
  trouble,
}: {
  readonly entry: ContextEntry
  readonly trouble: SessionTrouble
}) {
  const isThrottled = trouble.reason.kind === 'throttled'
  const uid = trouble.reason.flowSchema
  const name = useStream('access.flowSchemaName', uid === undefined ? null : { context: entry.id, uid }).value
  const showSchema = () => navigate(addressOf.access(entry.id, { tab: 'flow', schema: uid ?? '' }))
  return (
    <Banner meaning="warning" actions={uid && <Button onPress={showSchema}>Show flow control</Button>}>
      <strong>
        {' '}
        {isThrottled
          ? `The API server of ${entry.label} is throttling requests.`
          : `The API server of ${entry.label} is returning errors.`}{' '}
      </strong>{' '}
      {ended(trouble.reason.message)} Started <Age since={trouble.since} /> ago. Retrying automatically.
      {name && ` The requests match FlowSchema ${name}.`}
    </Banner>
  )
}
