import { memo, Suspense, type SyntheticEvent, useMemo, useRef } from 'react'
import { Button, EmptyState, Loading } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanner, ConnectionView } from '#renderer/features/contexts/index.ts'
import { FeatureSlots } from '#renderer/features/resources/index.ts'
import {
  useContextEntry,
  useContextList,
  useSession,
  ViewActiveContext,
} from '#renderer/platform/live/index.ts'
import { type Address, getTabIdentity, navigate, urlFor } from '#renderer/routing/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { closeContext } from './actions.ts'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { featureSlots } from './resourceViews.tsx'
import { closeAllTabs, keepTabOpen, useOpenViewIds } from './tabStore.ts'
import { useRestoreFocus } from './useRestoreFocus.ts'
import styles from './ViewHost.module.css'
import { useCachedViews } from './viewCache.ts'
import { viewOf } from './viewRegistry.ts'

/** Renders the active view, and keeps recently used views mounted but hidden. */
export function ViewHost({ address }: { readonly address: Address }) {
  const openTabIds = useOpenViewIds()
  const cachedViews = useCachedViews(
    address,
    useMemo(() => new Set(openTabIds.split('\n')), [openTabIds]),
  )
  const activeTabId = getTabIdentity(address)
  return cachedViews.map(({ identity, address: viewAddress }) => (
    <ViewContainer key={identity} address={viewAddress} isActive={identity === activeTabId} />
  ))
}

interface ViewContainerProps {
  readonly address: Address
  readonly isActive: boolean
}

/** Re-renders only when its own address or active state changes. */
const ViewContainer = memo(function ViewContainer({ address, isActive }: ViewContainerProps) {
  const containerRef = useRef<HTMLDivElement>(null)
  useRestoreFocus(containerRef, isActive)
  // Typing in a code editor makes a preview tab permanent. Typing in a filter does not.
  const onEdit = ({ target }: SyntheticEvent) => {
    if ('context' in address && target instanceof HTMLElement && target.isContentEditable)
      keepTabOpen(address.context)
  }
  return (
    <div
      ref={containerRef}
      className={styles.view}
      tabIndex={-1}
      hidden={!isActive}
      onInputCapture={onEdit}
      onPasteCapture={onEdit}
      data-view-active={isActive ? '' : undefined}
    >
      <ViewActiveContext value={isActive}>
        <ErrorBoundary>
          <Suspense fallback={<Loading />}>
            {'context' in address && address.view !== 'start' ? (
              <ContextView address={address} />
            ) : (
              <View address={address} />
            )}
          </Suspense>
        </ErrorBoundary>
      </ViewActiveContext>
    </div>
  )
})

function View({ address }: { readonly address: Address }) {
  const Component = viewOf(address)?.component
  return <FeatureSlots value={featureSlots}>{Component && <Component {...address} />}</FeatureSlots>
}

type ContextAddress = Extract<Address, { readonly context: ContextId }>

function ContextView({ address }: { readonly address: ContextAddress }) {
  const contextList = useContextList()
  const entry = useContextEntry(address.context)
  const session = useSession(address.context)
  // After the first connection, views stay mounted and report stale data themselves.
  const wasReady = useRef(false)
  if (session?.phase === 'ready') wasReady.current = true
  if (contextList === null) return null
  const isMultiContext = isMultiContextList(address)
  if (!isMultiContext) {
    if (entry === null) return <ContextNotFound context={address.context} />
    const isClosed = session === null || session.phase === 'closed'
    if (isClosed) wasReady.current = false
    if (!wasReady.current) return <ConnectionView entry={entry} session={session} />
  }
  // Keep the same element tree when a list becomes multi-context, to preserve focus.
  return (
    <>
      {!isMultiContext && entry !== null && <ConnectionBanner entry={entry} session={session} />}
      <View address={address} />
    </>
  )
}

/** A multi-context list displays each context's connection status itself. */
function isMultiContextList(address: ContextAddress): boolean {
  return address.view === 'list' && address.query.merged.length > 0
}

/** Shown if the context was removed from its kubeconfig. */
function ContextNotFound({ context }: ContextProps) {
  const closeTabs = () => {
    closeContext(context)
    closeAllTabs(context)
  }
  return (
    <EmptyState
      tone="warning"
      title="Context not found"
      detail={`Context ${context} is no longer in any kubeconfig. This tab reloads automatically if the context is added again.`}
      actions={
        <>
          <Button variant="primary" onPress={() => navigate(urlFor.contexts())}>
            All contexts
          </Button>
          <Button onPress={closeTabs}>Close tabs</Button>
        </>
      }
    />
  )
}
