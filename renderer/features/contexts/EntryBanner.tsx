import { create } from 'zustand'
import { announceError, Banner, Button } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { ContextEntry, EntryChange, SessionState } from '#shared/ipc/index.ts'
import { entryChangeText } from './entryChangeText.ts'
import { OpenDialog, useOpenContext } from './opening.tsx'

/** The changes that the user has dismissed, keyed by context and time. */
const put = create<{ readonly away: ReadonlySet<string> }>()(() => ({ away: new Set() }))

export interface EntryBannerProps {
  readonly entry: ContextEntry
  readonly session: SessionState | null
}

/** Shown when a context's kubeconfig entry has changed since it connected. */
export function EntryBanner({ entry, session }: EntryBannerProps) {
  const change = session?.entryChange
  const key = `${entry.id} ${change?.since}`
  const isAway = put(state => state.away.has(key))
  if (change === undefined || isAway) return null
  // Do not report the new credentials as a success until the connection is ready.
  if (change.type === 'taken' && session?.phase !== 'ready') return null
  const hide = (
    <Button look="quiet" onPress={() => put.setState(({ away }) => ({ away: new Set(away).add(key) }))}>
      Hide
    </Button>
  )
  const { title, detail } = entryChangeText(entry, change)
  return (
    <Banner
      meaning={change.type === 'taken' ? 'good' : 'warning'}
      actions={
        <>
          <ChangeActions entry={entry} change={change} />
          {hide}
        </>
      }
    >
      <strong>{title}</strong> {detail}
    </Banner>
  )
}

function ChangeActions({ entry, change }: { readonly entry: ContextEntry; readonly change: EntryChange }) {
  switch (change.type) {
    case 'taken':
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
  const opening = useOpenContext()
  const reconnect = async () => {
    try {
      await engine.call('contexts.close', { context: entry.id })
      opening.open(entry)
    } catch (error) {
      announceError(error)
    }
  }
  return (
    <>
      <Button onPress={() => void reconnect()}>Reconnect</Button>
      <OpenDialog opening={opening} />
    </>
  )
}

function OpenRenamed({ context }: { readonly context: string }) {
  const opening = useOpenContext()
  const entry = useContextEntry(context)
  if (entry === null) return null
  return (
    <>
      <Button
        onPress={() => {
          navigate(addressOf.contexts())
          opening.open(entry)
        }}
      >
        {`Open ${entry.label}`}
      </Button>
      <OpenDialog opening={opening} />
    </>
  )
}
