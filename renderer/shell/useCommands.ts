import { useCallback, useEffect } from 'react'
import { pickPaths } from '#renderer/components/panels/pickPaths.ts'
import { announce, announceError, useLatest } from '#renderer/components/ui/index.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { showAddDialog } from '#renderer/features/contexts/index.ts'
import { engine, isDesktop } from '#renderer/platform/bridge/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { getHistoryAvailability, goBack, navigate, urlFor, useAddress } from '#renderer/routing/index.ts'
import type { HostCommand } from '#shared/ipc/index.ts'
import { type ContextId, ownValue } from '#shared/kube/index.ts'
import { copyCurrentLink } from './actions.ts'
import { addKubeconfigs } from './openFiles.ts'
import { closeActiveTab, cycleTab, useTabs } from './tabStore.ts'
import type { ShortcutOptions } from './useShortcuts.ts'

export interface CommandOptions extends ShortcutOptions {
  /** The palette or the cheat sheet is open. */
  readonly hasOverlay: boolean
  readonly closeOverlay: () => void
}

/** Runs native menu commands and keeps the menu's enabled state up to date. */
export function useCommands(options: CommandOptions): (command: HostCommand) => void {
  useMenuState(options.context)
  const latest = useLatest(options)
  return useCallback(command => {
    const { hasOverlay } = latest.current
    if (!hasOverlay && document.querySelector(dialogSelector) !== null) announce('Close the dialog first.')
    else runCommand(command, latest.current)
  }, [])
}

/** Commands dismiss the palette and the cheat sheet, but are blocked by other dialogs. */
const dialogSelector = '[role=dialog], [role=alertdialog]'

function runCommand(command: HostCommand, options: CommandOptions): void {
  options.closeOverlay()
  handlers[command](options)
}

const withContext =
  (run: (context: ContextId) => void) =>
  ({ context }: CommandOptions) => {
    if (context !== null) run(context)
  }

const handlers: Readonly<Record<HostCommand, (options: CommandOptions) => void>> = {
  palette: ({ showPalette }) => showPalette(),
  shortcuts: ({ showShortcuts }) => showShortcuts(),
  settings: () => navigate(urlFor.settings()),
  contexts: () => navigate(urlFor.contexts()),
  openKubeconfig: () => pickPaths('Open kubeconfig files', 'filesOrFolders', addKubeconfigs),
  openSnapshot: () => showAddDialog('snapshot'),
  closeTab: withContext(closeActiveTab),
  nextTab: withContext(context => cycleTab(context, 1)),
  previousTab: withContext(context => cycleTab(context, -1)),
  back: goBack,
  forward: () => history.forward(),
  themeSystem: () => saveSettings({ theme: 'system' }),
  themeLight: () => saveSettings({ theme: 'light' }),
  themeDark: () => saveSettings({ theme: 'dark' }),
  copyLink: copyCurrentLink,
}

/** Sends the enabled commands to the main process when the address, tabs or history change. */
function useMenuState(context: ContextId | null): void {
  const address = useAddress()
  const tabCount = useTabs(context).addresses.length
  const name = useContextEntry(context ?? '')?.name ?? ''
  // biome-ignore lint/correctness/useExhaustiveDependencies: back and forward availability depends on the address
  useEffect(() => {
    if (!isDesktop()) return
    const updateMenu = () => {
      engine
        .call('host.setMenuState', {
          commands: getEnabledCommands(tabCount),
          context: context === null ? null : { id: context, name },
        })
        .catch(announceError)
    }
    updateMenu()
    window.addEventListener('popstate', updateMenu)
    return () => window.removeEventListener('popstate', updateMenu)
  }, [address, tabCount, context, name])
}

function getEnabledCommands(tabCount: number): HostCommand[] {
  const { canGoBack, canGoForward } = getHistoryAvailability()
  const hasOtherTabs = tabCount > 1
  const enabled = {
    closeTab: tabCount > 0,
    nextTab: hasOtherTabs,
    previousTab: hasOtherTabs,
    back: canGoBack,
    forward: canGoForward,
  }
  return (Object.keys(handlers) as HostCommand[]).filter(command => ownValue(enabled, command) ?? true)
}
