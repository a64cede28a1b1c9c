import { announceError, Banner, Button } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'
import { describeEntryChange } from './entryChangeText.ts'
import { useDismissal } from './useDismissal.tsx'
import { OpenContextDialog, useOpenContext } from './useOpenContext.tsx'

export interface EntryBannerProps {
  readonly entry: ContextEntry
  readonly session: SessionState | null
}

/** Shown when a context's kubeconfig entry has changed since it connected. */
export function KubeconfigChangeBanner({ entry, session }: EntryBannerProps) {
  const change = session?.entryChange
  const { isDismissed, hideButton } = useDismissal(`entry ${entry.id} ${change?.since}`)
  if (change === undefined || isDismissed) return null
  // Do not report the new credentials as a success until the connection is ready.
  if (change.type === 'applied' && session?.phase !== 'ready') return null
  const { title, detail } = describeEntryChange(entry, change)
  return (
    <Banner
      tone={change.type === 'applied' ? 'good' : 'warning'}
      actions={
        <>
          {change.type === 'changed' && <ReconnectButton entry={entry} />}
          {change.type === 'gone' && change.renamedTo && <OpenRenamedButton context={change.renamedTo} />}
          {hideButton}
        </>
      }
    >
      <strong>{title}</strong> {detail}
    </Banner>
  )
}

/** Closes the context and reopens it with the current kubeconfig entry. */
function ReconnectButton({ entry }: { readonly entry: ContextEntry }) {
  const opener = useOpenContext()
  const reconnect = () =>
    engine.call('contexts.close', { context: entry.id }).then(() => opener.open(entry), announceError)
  return (
    <>
      <Button onPress={() => void reconnect()}>Reconnect</Button>
      <OpenContextDialog opener={opener} />
    </>
  )
}

function OpenRenamedButton({ context }: { readonly context: string }) {
  const opener = useOpenContext()
  const entry = useContextEntry(context)
  if (entry === null) return null
  return (
    <>
      <Button
        onPress={() => {
          navigate(urlFor.contexts())
          opener.open(entry)
        }}
      >
        {`Open ${entry.label}`}
      </Button>
      <OpenContextDialog opener={opener} />
    </>
  )
}
