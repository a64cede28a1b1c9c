import { memo, useState } from 'react'
import { requestClose } from '#renderer/components/panels/closeRequest.ts'
import { Chip, Icon, IconButton, KeyHint, keyLabel, Menu } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import {
  ContextOptionsDialog,
  type ContextStatus,
  getSessionStatus,
} from '#renderer/features/contexts/index.ts'
import { useContextEntry, useEngineConnection, useSession } from '#renderer/platform/live/index.ts'
import { goBack, navigate, urlFor } from '#renderer/routing/index.ts'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { callContextMethod, copyCurrentLink } from './actions.ts'
import { ContextSwitcher, type ContextSwitcherProps } from './ContextSwitcher.tsx'
import { NamespaceScope } from './NamespaceScope.tsx'
import styles from './TopBar.module.css'

export interface TopBarProps {
  readonly context: ContextId | null
  readonly onOpen: (entry: ContextEntry) => void
  readonly onSearch: () => void
}

/** Shows the active context and its namespaces, the command palette button and the connection status. */
export const TopBar = memo(function TopBar({ context, onOpen, onSearch }: TopBarProps) {
  return (
    <header className={styles.bar}>
      <div className="shrinking-row gap-1">
        <IconButton icon="back" label="Back" onPress={goBack} />
        <IconButton icon="forward" label="Forward" onPress={() => history.forward()} />
        {context === null ? (
          <strong className={styles.product}>Gatehouse</strong>
        ) : (
          <ContextTitle context={context} onOpen={onOpen} />
        )}
      </div>
      <button
        type="button"
        className={styles.search}
        aria-keyshortcuts="Control+K Meta+K"
        aria-label={`Search objects, run a command, or paste an error (${keyLabel('Mod+K')})`}
        onClick={onSearch}
      >
        <Icon name="search" />
        <span className={styles.searchText}>Search objects, run a command, or paste an error</span>
        <KeyHint keys="Mod K" />
      </button>
      <div className="shrinking-row action-row">
        {context !== null && <ConnectionStatus context={context} />}
      </div>
    </header>
  )
})

function ContextTitle({ context, onOpen }: ContextSwitcherProps) {
  const entry = useContextEntry(context)
  const name = entry?.label ?? context
  const [isSettingsOpen, setIsSettingsOpen] = useState(false)
  return (
    <>
      <h1 className="visually-hidden">{name}</h1>
      <span className={styles.dot} data-context-color={entry?.color ?? 0} />
      <ContextSwitcher context={context} onOpen={onOpen} />
      <Menu
        label={`Actions for context ${name}`}
        trigger={<IconButton icon="more" label="Context menu" />}
        entries={[
          { id: 'retry', label: 'Reconnect', run: () => callContextMethod('contexts.retry', context) },
          {
            id: 'kinds',
            label: 'Refresh API resources',
            run: () => callContextMethod('resources.refresh', context),
          },
          { id: 'address', label: 'Copy link', run: copyCurrentLink },
          { id: 'settings', label: 'Context settings…', run: () => setIsSettingsOpen(true) },
          { id: 'all', label: 'All contexts', run: () => navigate(urlFor.contexts()) },
          { id: 'close', label: 'Close context', run: () => requestClose(context) },
        ]}
      />
      <span className={styles.namespaces}>
        <NamespaceScope context={context} />
      </span>
      {isSettingsOpen && entry && (
        <ContextOptionsDialog entry={entry} onClose={() => setIsSettingsOpen(false)} />
      )}
      {entry?.isReadOnly && (
        <span className="icon-label caption-text gap-1">
          <Icon name="lock" /> read-only
        </span>
      )}
    </>
  )
}

function ConnectionStatus({ context }: ContextProps) {
  const session = useSession(context)
  const isDisconnected = useEngineConnection().status === 'disconnected'
  const isSnapshot = useContextEntry(context)?.origin === 'snapshot'
  const { text, tone } = isDisconnected ? disconnectedLabel : getStatusLabel(session, isSnapshot)
  return (
    <>
      {session?.userName !== undefined && (
        <span className={styles.user}>
          <Chip title={session.userName}>{session.userName}</Chip>
        </span>
      )}
      <Chip tone={tone}>{text}</Chip>
    </>
  )
}

const disconnectedLabel: ContextStatus = { text: 'disconnected from Gatehouse', tone: 'bad' }

function getStatusLabel(session: SessionState | null, isSnapshot: boolean): ContextStatus {
  if (session?.phase !== 'ready') return getSessionStatus(session, isSnapshot) ?? { text: 'not open' }
  if (isSnapshot) return { text: 'snapshot, read-only' }
  return { text: `connected · ${session.serverVersion ?? 'version unknown'}`, tone: 'good' }
}
