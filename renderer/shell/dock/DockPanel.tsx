import { memo, Suspense, useRef } from 'react'
import { useDock } from '#renderer/components/panels/dock.ts'
import { type DockItem, dockKey } from '#renderer/components/panels/dockItems.ts'
import { Button, EmptyState, Loading, lazyNamed } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import {
  useContextEntry,
  useSession,
  useTerminals,
  ViewActiveContext,
} from '#renderer/platform/live/index.ts'
import { useContextOpener } from '#renderer/routing/index.ts'
import { ErrorBoundary } from '../ErrorBoundary.tsx'
import styles from './Dock.module.css'
import { panelId, tabId } from './DockTabs.tsx'

const ForwardsPanel = lazyNamed(
  async () => (await import('#renderer/features/forwards/index.ts')).ForwardsPanel,
)
const LogsPanel = lazyNamed(async () => (await import('#renderer/features/logs/index.ts')).LogsPanel)
const TransfersPanel = lazyNamed(
  async () => (await import('#renderer/features/transfers/index.ts')).TransfersPanel,
)
const RunsPanel = lazyNamed(async () => (await import('#renderer/features/writes/index.ts')).RunsPanel)
const TerminalPanel = lazyNamed(
  async () => (await import('#renderer/features/terminals/index.ts')).TerminalPanel,
)

export interface DockPanelProps {
  readonly item: DockItem
  readonly isSelected: boolean
  readonly onClose: (key: string) => void
}

/** The content of a dock tab. It stays mounted while hidden, with its streams throttled. */
export const DockPanel = memo(function DockPanel({ item, isSelected, onClose }: DockPanelProps) {
  const isOpen = useDock(state => state.isOpen)
  const isActive = isSelected && isOpen
  const key = dockKey(item)
  return (
    <div
      className={styles.panel}
      role="tabpanel"
      id={panelId(key)}
      aria-labelledby={tabId(key)}
      tabIndex={-1}
      hidden={!isSelected}
      data-dock-front={isSelected ? '' : undefined}
    >
      <ViewActiveContext value={isActive}>
        <ErrorBoundary>
          <Suspense fallback={<Loading />}>
            <Content item={item} onClose={() => onClose(key)} />
          </Suspense>
        </ErrorBoundary>
      </ViewActiveContext>
    </div>
  )
})

interface ContentProps {
  readonly item: DockItem
  readonly onClose: () => void
}

function Content({ item, onClose }: ContentProps) {
  switch (item.kind) {
    case 'terminal':
      return <TerminalById id={item.terminal} onClose={onClose} />
    case 'logs':
      return (
        <WhenConnected context={item.context}>
          <LogsPanel context={item.context} target={item.target} />
        </WhenConnected>
      )
    case 'forwards':
      return <ForwardsPanel />
    case 'transfers':
      return <TransfersPanel />
    case 'runs':
      return <RunsPanel />
  }
}

/** A separate component, so that other panels do not render again when the list of terminals changes. */
function TerminalById({ id, onClose }: { readonly id: string; readonly onClose: () => void }) {
  const terminal = useTerminals()?.find(candidate => candidate.id === id)
  return terminal ? <TerminalPanel terminal={terminal} onClose={onClose} /> : <Loading />
}

interface WhenConnectedProps extends ContextProps {
  readonly children: React.ReactNode
}

/** Renders its children once the context is connected. A tab's context may be closed. */
function WhenConnected({ context, children }: WhenConnectedProps) {
  const entry = useContextEntry(context)
  const session = useSession(context)
  const openContext = useContextOpener()
  const wasReady = useRef(false)
  if (session?.phase === 'ready') wasReady.current = true
  if (session === null || session.phase === 'closed') wasReady.current = false
  if (wasReady.current) return children
  if (entry === null)
    return (
      <EmptyState
        tone="warning"
        title="Context not found"
        detail={`Context ${context} is no longer in any kubeconfig.`}
      />
    )
  if (session !== null && session.phase !== 'closed')
    return <EmptyState title={`${entry.label} is not connected`} detail={session.reason?.message} />
  return (
    <EmptyState
      title={`${entry.label} is not open`}
      detail="Open the context to load these logs."
      actions={<Button onPress={() => openContext(entry)}>{`Open ${entry.label}`}</Button>}
    />
  )
}
