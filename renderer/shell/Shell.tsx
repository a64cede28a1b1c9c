import { useCallback, useEffect, useMemo, useState } from 'react'
import { useDock } from '#renderer/components/panels/dock.ts'
import { ProblemWatchers } from '#renderer/components/problems/ProblemWatchers.tsx'
import { KeyOverridesContext } from '#renderer/components/ui/index.ts'
import {
  AddContextDialogs,
  GroupConsentDialog,
  OpenContextDialog,
  SignInPrompts,
  useOpenContext,
} from '#renderer/features/contexts/index.ts'
import { getKeyHintOverrides } from '#renderer/platform/keys/keymap.ts'
import {
  useContextEntry,
  useContextList,
  useEngineConnection,
  useSettings,
} from '#renderer/platform/live/index.ts'
import { ContextOpener, useAddress } from '#renderer/routing/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import { CheatSheet } from './CheatSheet.tsx'
import { CloseContextDialog } from './CloseContextDialog.tsx'
import { ClusterNav } from './ClusterNav.tsx'
import { ContextRail } from './ContextRail.tsx'
import { DockContainer } from './dock/DockContainer.tsx'
import { DisconnectedBanner, InvalidLinkScreen, SettingsProblemBanner } from './EngineScreens.tsx'
import { HostRequests } from './HostRequests.tsx'
import { Palette } from './Palette.tsx'
import { usePersistRail } from './rail.ts'
import { SectionTabs } from './SectionTabs.tsx'
import styles from './Shell.module.css'
import { StatusBar } from './StatusBar.tsx'
import { StorageBanner } from './StorageBanner.tsx'
import { TabBar } from './TabBar.tsx'
import { TopBar } from './TopBar.tsx'
import { usePersistTabs } from './tabStore.ts'
import { useShortcuts } from './useShortcuts.ts'
import { ViewHost } from './ViewHost.tsx'
import { viewOf } from './viewRegistry.ts'
import { useSyncWindowIndex } from './windowLayout.ts'
import './views.tsx'
import { RequestedDialogs } from './RequestedDialogs.tsx'

/** The app layout: context rail, sidebar, tabs, views and status bar. */
export function Shell() {
  const address = useAddress()
  const connection = useEngineConnection()
  const [overlay, setOverlay] = useState<'palette' | 'shortcuts' | null>(null)
  const opener = useOpenContext()
  const backgroundOpener = useOpenContext({ skipNavigation: true })
  useSyncWindowIndex()
  const isRestored = usePersistTabs(address, viewOf(address)?.skipsPreviewTab ?? false)
  usePersistRail()
  useAppearance()
  useSampleClusterFallback(opener.open)
  const context = 'context' in address ? address.context : null
  useDocumentTitle(context)
  const showPalette = useCallback(() => setOverlay('palette'), [])
  const showShortcuts = useCallback(() => setOverlay('shortcuts'), [])
  const closeOverlay = useCallback(() => setOverlay(null), [])
  useShortcuts({ context, showPalette, showShortcuts })
  const overrides = useSettings()?.shortcuts
  const keyHintOverrides = useMemo(() => getKeyHintOverrides(overrides ?? {}), [overrides])
  const isDockMaximized = useDock(({ isOpen, isMaximized }) => isOpen && isMaximized)
  if (connection.status === 'unauthorized') return <InvalidLinkScreen />
  return (
    <KeyOverridesContext value={keyHintOverrides}>
      <div className={styles.frame}>
        <ContextRail current={address} />
        <div className={styles.main}>
          <TopBar context={context} onOpen={opener.open} onSearch={showPalette} />
          {connection.status === 'disconnected' && <DisconnectedBanner since={connection.since} />}
          <SettingsProblemBanner />
          <StorageBanner />
          <div className={styles.middle}>
            {context !== null && <ClusterNav context={context} address={address} />}
            <ContextOpener value={backgroundOpener.open}>
              <div className="pane">
                <main className="pane surface" aria-label="View" hidden={isDockMaximized}>
                  {context !== null && <TabBar context={context} />}
                  {context !== null && <SectionTabs context={context} address={address} />}
                  {isRestored && <ViewHost address={address} />}
                </main>
                <DockContainer />
              </div>
            </ContextOpener>
          </div>
        </div>
        <StatusBar address={address} />
        {overlay === 'palette' && (
          <Palette
            context={context}
            openContext={opener.open}
            showShortcuts={showShortcuts}
            onClose={closeOverlay}
          />
        )}
        {overlay === 'shortcuts' && <CheatSheet onClose={() => setOverlay(null)} />}
        <HostRequests
          context={context}
          hasOverlay={overlay !== null}
          showPalette={showPalette}
          showShortcuts={showShortcuts}
          closeOverlay={closeOverlay}
          onOpen={opener.open}
        />
        <OpenContextDialog opener={opener} />
        <OpenContextDialog opener={backgroundOpener} />
        <GroupConsentDialog />
        <AddContextDialogs />
        <SignInPrompts />
        <RequestedDialogs />
        <CloseContextDialog />
        <ProblemWatchers />
      </div>
    </KeyOverridesContext>
  )
}

/** Shows the active context in the window title. */
function useDocumentTitle(context: string | null): void {
  const name = useContextEntry(context ?? '')?.label
  useEffect(() => {
    document.title = name === undefined ? 'Gatehouse' : `${escapeHidden(name)} — Gatehouse`
  }, [name])
}

/** Sets the theme and density attributes on the root element, which select the CSS tokens. */
function useAppearance(): void {
  const settings = useSettings()
  const theme = settings?.theme ?? 'system'
  const density = settings?.density ?? 'compact'
  useEffect(() => {
    document.documentElement.dataset.theme = theme
    document.documentElement.dataset.density = density
  }, [theme, density])
}

let hasCheckedForKubeconfig = false

/** Opens the sample cluster at startup if the machine has no kubeconfig. */
function useSampleClusterFallback(open: ReturnType<typeof useOpenContext>['open']): void {
  const list = useContextList()
  const address = useAddress()
  useEffect(() => {
    if (list === null || hasCheckedForKubeconfig) return
    hasCheckedForKubeconfig = true
    const sample = list.contexts.find(({ origin }) => origin === 'sample')
    const hasOtherContexts = list.contexts.some(({ origin }) => origin !== 'sample')
    const hasKubeconfig = list.files.some(
      file => file.contexts > 0 || (file.problem !== undefined && file.problem.kind !== 'gone'),
    )
    if (sample !== undefined && !hasOtherContexts && !hasKubeconfig && address.view === 'contexts')
      open(sample)
  }, [list, address, open])
}
