import { requestClose } from '#renderer/components/panels/closeRequest.ts'
import { copyLink } from '#renderer/components/panels/copyLink.ts'
import { createPolicy } from '#renderer/components/panels/create.ts'
import { openEditor } from '#renderer/components/panels/review.ts'
import { showRollout } from '#renderer/components/panels/rollout.ts'
import { announce, announceError } from '#renderer/components/ui/index.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { openGroup, showAddDialog } from '#renderer/features/contexts/index.ts'
import { getViewActions, kindKey } from '#renderer/features/resources/index.ts'
import { engine, isDesktop } from '#renderer/platform/bridge/index.ts'
import { currentSettings } from '#renderer/platform/live/index.ts'
import { currentAddress, formatAddress, navigate, urlFor } from '#renderer/routing/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { policyTemplates } from '#shared/policy/authoring/templates.ts'
import { toggleDock, toggleDockMaximized } from './dock/dockFocus.ts'
import { showInDock } from './dock/useDockSync.ts'
import type { PaletteItem } from './palette.ts'
import { removeFromRail } from './rail.ts'
import {
  closeActiveTab,
  closeOtherTabs,
  getLastUrl,
  keepTabOpen,
  moveActiveTab,
  reopenClosedTab,
} from './tabStore.ts'
import { getDefaultUrl, getNavViews, type View } from './viewRegistry.ts'

/** Returns the global palette actions and those for the active context. */
export function getActionItems(context: ContextId | null, showShortcuts: () => void): readonly PaletteItem[] {
  const globalActions = [
    action('All contexts', ['home', 'ctx', 'clusters', 'groups'], () => navigate(urlFor.contexts())),
    ...(currentSettings()?.clusterGroups ?? []).map(group =>
      action(`Open group ${group.name}`, [], () => {
        openGroup(group)
        navigate(urlFor.contexts())
      }),
    ),
    action('Open snapshot or YAML…', ['dump', 'snapshot', 'must-gather', 'file', 'zip'], () =>
      showAddDialog('snapshot'),
    ),
    action('Add kubeconfig…', ['kubeconfig'], () => showAddDialog('path')),
    action('Paste kubeconfig…', ['kubeconfig'], () => showAddDialog('paste')),
    action('New window', ['side by side'], openWindow),
    action('Settings', ['preferences'], () => navigate(urlFor.settings())),
    action('Diagnostics', ['log', 'requests', 'timings'], () => navigate(urlFor.diagnostics())),
    action('Create support bundle…', ['support', 'report', 'problem'], () =>
      navigate(urlFor.diagnostics('support')),
    ),
    action('Keyboard shortcuts', ['help', 'keys'], showShortcuts),
    action('Use light theme', [], () => saveSettings({ theme: 'light' })),
    action('Use dark theme', [], () => saveSettings({ theme: 'dark' })),
    action('Use system theme', [], () => saveSettings({ theme: 'system' })),
    action('Compact rows', ['density'], () => saveSettings({ density: 'compact' })),
    action('Comfortable rows', ['density'], () => saveSettings({ density: 'comfortable' })),
    action('Show or hide the dock', ['panel', 'terminals', 'logs'], toggleDock),
    action('Maximize or restore the dock', ['maximise', 'maximize'], toggleDockMaximized),
    action('Port forwards', ['pf', 'port-forwards', 'forward', 'ports'], () => showInDock('forwards')),
    action('Show progress of changes', ['runs', 'apply', 'progress'], () => showInDock('runs')),
    action('File transfers', ['transfers', 'cp', 'copy files'], () => showInDock('transfers')),
    action('Copy link', ['link', 'url'], copyCurrentLink),
  ]
  if (context === null)
    return [
      action('Drift', ['compare clusters', 'differences'], () => navigate(urlFor.drift())),
      ...globalActions,
    ]
  return [
    ...getNavViews().map(view => toViewItem(view, context)),
    action('Apply YAML…', ['apply', 'kubectl apply', 'manifest'], () =>
      openBlankEditor(context, 'Apply YAML'),
    ),
    action('New object…', ['create', 'new'], () => openBlankEditor(context, 'New object')),
    ...policyTemplates.map(template =>
      action(`Create policy: ${template.title}`, [], () => createPolicy(context, template)),
    ),
    action('Test a draft policy', ['draft'], () => navigate(urlFor.audit(context, { draft: '' }))),
    action('Enforce a policy…', ['deny', 'warn'], () => showRollout({ type: 'enforce', context })),
    action('Add exception…', ['exempt'], () => showRollout({ type: 'exempt', context })),
    action('Explain a kind', ['schema', 'fields', 'explain'], () =>
      navigate(urlFor.explorer(context, { tab: 'schema' })),
    ),
    action('Pin or unpin this kind', ['pin'], toggleCurrentKindPin),
    ...getRowActions(),
    action('Keep tab open', ['pin tab', 'preview'], () => keepTabOpen(context)),
    action('Close tab', [], () => closeActiveTab(context)),
    action('Close other tabs', [], () => closeOtherTabs(context)),
    action('Reopen closed tab', ['undo'], () => reopenClosedTab(context)),
    action('Move tab left', [], () => moveActiveTab(context, -1)),
    action('Move tab right', [], () => moveActiveTab(context, 1)),
    action('Reconnect', ['retry', 'reconnect'], () => callContextMethod('contexts.retry', context)),
    action('Refresh API resources', ['discovery', 'refresh'], () =>
      callContextMethod('resources.refresh', context),
    ),
    action('Close context', ['disconnect'], () => requestClose(context)),
    ...globalActions,
  ]
}

function toViewItem(view: View, context: ContextId): PaletteItem {
  const { id, title, nav, keywords = [] } = view
  const getUrl = () =>
    (id === 'compare' ? getCompareUrl(context) : null) ?? getLastUrl(context, getDefaultUrl(view, context))
  return {
    ...action(title, keywords, () => navigate(getUrl())),
    group: 'Views',
    detail: nav === undefined || nav.title === title ? '' : nav.title,
  }
}

function openBlankEditor(context: ContextId, title: string): void {
  openEditor({ context, ref: null, text: '', title }).catch(announceError)
}

/** Returns a Compare URL with the current object or kind as one side. */
function getCompareUrl(context: ContextId): string | null {
  const address = currentAddress()
  if (address.view === 'object' && address.context === context)
    return urlFor.compare(context, { before: { context: '', ref: address.ref } })
  if (address.view !== 'list' || address.context !== context) return null
  const { group, version, resource } = address.resource
  return urlFor.compare(context, { tab: 'kind', kind: [group, version, resource].join('/') })
}

/** Closes a context and removes it from the navigation rail. Its tabs are restored when it is reopened. */
export function closeContext(context: ContextId): void {
  removeFromRail(context)
  callContextMethod('contexts.close', context)
  const address = currentAddress()
  if ('context' in address && address.context === context) navigate(urlFor.contexts())
}

/** Returns the row actions of the active list. */
function getRowActions(): readonly PaletteItem[] {
  return getViewActions().map(({ title, aliases, run }) => action(title, aliases, run))
}

/** Errors are shown in the status bar. */
export function callContextMethod(
  method: 'contexts.retry' | 'contexts.close' | 'resources.refresh',
  context: ContextId,
): void {
  engine.call(method, { context }).catch(announceError)
}

export function toggleKindPin(key: string): void {
  const pinned = currentSettings()?.pinned ?? []
  saveSettings({ pinned: pinned.includes(key) ? pinned.filter(other => other !== key) : [...pinned, key] })
}

function toggleCurrentKindPin(): void {
  const address = currentAddress()
  if (address.view === 'list') toggleKindPin(kindKey(address.resource))
}

function openWindow(): void {
  if (isDesktop()) engine.call('host.newWindow', {}).catch(announceError)
  // Without `noopener`, the new tab gets a copy of sessionStorage, which holds the session key.
  else if (window.open(`${location.pathname}${urlFor.contexts()}`) === null)
    announce('The browser blocked the new tab. Allow pop-ups for this page.')
}

export function copyCurrentLink(): void {
  copyLink(formatAddress(currentAddress()))
}

function action(title: string, aliases: readonly string[], run: () => void): PaletteItem {
  return { id: `action ${title}`, group: 'Actions', title, detail: '', aliases, run }
}
