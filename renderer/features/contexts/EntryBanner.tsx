import { create } from 'zustand'
import { announceError, Banner, Button } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { ContextEntry, EntryChange, SessionState } from '#shared/ipc/index.ts'
import { entryChangeText } from './entryChangeText.ts'
import { OpenDialog, useOpenContext } from './useOpenContext.tsx'

/** The changes that the user has dismissed, keyed by context and time. */
const useDismissed = create<{ readonly dismissed: ReadonlySet<string> }>()(() => ({ dismissed: new Set() }))

export interface EntryBannerProps {
  readonly entry: ContextEntry
  readonly session: SessionState | null
}

/** Shown when a context's kubeconfig entry has changed since it connected. */
export function EntryBanner({ entry, session }: EntryBannerProps) {
  const change = session?.entryChange
  const key = `${entry.id} ${change?.since}`
  const isDismissed = useDismissed(state => state.dismissed.has(key))
  if (change === undefined || isDismissed) return null
  // Do not report the new credentials as a success until the connection is ready.
  if (change.type === 'applied' && session?.phase !== 'ready') return null
  const hideButton = (
    <Button
      variant="quiet"
      onPress={() => useDismissed.setState(({ dismissed }) => ({ dismissed: new Set(dismissed).add(key) }))}
    >
      Hide
    </Button>
  )
  const { title, detail } = entryChangeText(entry, change)
  return (
    <Banner
      tone={change.type === 'applied' ? 'good' : 'warning'}
      actions={
        <>
          <ChangeActions entry={entry} change={change} />
          {hideButton}
        </>
      }
    >
      <strong>{title}</strong> {detail}
    </Banner>
  )
}

function ChangeActions({ entry, change }: { readonly entry: ContextEntry; readonly change: EntryChange }) {
  switch (change.type) {
    case 'applied':
    case 'broken':
      return null
    case 'changed':
      return <Reconnect entry={entry} />
    case 'gone':
      return change.renamedTo === undefined ? null : <OpenRenamed context={change.renamedTo} />
    default:
      return assertNever(change)
  }
}

/** Closes the context and reopens it with the current kubeconfig entry. */
function Reconnect({ entry }: { readonly entry: ContextEntry }) {
  const opener = useOpenContext()
  const reconnect = async () => {
    try {
      await engine.call('contexts.close', { context: entry.id })
      opener.open(entry)
    } catch (error) {
      announceError(error)
    }
  }
  return (
    <>
      <Button onPress={() => void reconnect()}>Reconnect</Button>
      <OpenDialog opener={opener} />
    </>
  )
}

function OpenRenamed({ context }: { readonly context: string }) {
  const opener = useOpenContext()
  const entry = useContextEntry(context)
  if (entry === null) return null
  return (
    <>
      <Button
        onPress={() => {
          navigate(addressOf.contexts())
          opener.open(entry)
        }}
      >
        {`Open ${entry.label}`}
      </Button>
      <OpenDialog opener={opener} />
    </>
  )
}
