import { useEffect } from 'react'
import { create } from 'zustand'
import { announce } from '#renderer/components/ui/index.ts'
import { withoutLinkedFilters } from '#renderer/features/resources/index.ts'
import {
  type Address,
  formatAddress,
  navigate,
  parseAddress,
  urlFor,
  withoutSecrets,
} from '#renderer/routing/index.ts'
import type { Settings } from '#shared/ipc/index.ts'
import { type ContextId, mapValues, ownValue } from '#shared/kube/index.ts'
import { withNamespaces } from './namespaceRoutes.ts'
import {
  type ContextTabs,
  closeOthers,
  closeTab,
  makePermanent,
  mergeDuplicates,
  mergeSaved,
  moveTab,
  noTabs,
  tabIdentity,
  visit,
} from './tabs.ts'
import { requestViewFocus } from './useRestoreFocus.ts'
import { onLayoutRepaired, saveLayout, saveOnChange, useSavedLayout } from './windowLayout.ts'

interface TabState {
  readonly contexts: Readonly<Record<ContextId, ContextTabs>>
  /** Addresses that the preview tab showed earlier, oldest first. Returning to one restores its state. */
  readonly pastPreviews: readonly string[]
  readonly isRestored: boolean
}

const store = create<TabState>()(() => ({ contexts: {}, pastPreviews: [], isRestored: false }))
const maxPastPreviews = 50

export function useTabs(context: ContextId | null): ContextTabs {
  return store(state => (context === null ? noTabs : tabsOf(state, context)))
}

/**
 * Returns the IDs of the views that may stay mounted, joined by newlines: open tabs, and views that the
 * preview tab showed earlier.
 */
export function useOpenViewIds(): string {
  return store(({ contexts, pastPreviews }) =>
    [...Object.values(contexts).flatMap(tabs => tabs.addresses), ...pastPreviews].map(tabIdentity).join('\n'),
  )
}

function tabsOf(state: TabState, context: ContextId): ContextTabs {
  return ownValue(state.contexts, context) ?? noTabs
}

function setTabs(context: ContextId, tabs: ContextTabs): void {
  store.setState(state =>
    tabsOf(state, context) === tabs ? state : { contexts: { ...state.contexts, [context]: tabs } },
  )
}

function visitTab(context: ContextId, address: string, isPermanent: boolean): void {
  const state = store.getState()
  const before = tabsOf(state, context)
  const tabs = visit(before, address, isPermanent)
  if (tabs === before) return
  const pastPreviews = [
    ...state.pastPreviews,
    ...before.addresses.filter(other => !tabs.addresses.includes(other)),
  ]
  const identity = tabIdentity(address)
  store.setState({
    contexts: { ...state.contexts, [context]: tabs },
    pastPreviews: pastPreviews.filter(other => tabIdentity(other) !== identity).slice(-maxPastPreviews),
  })
}

/** Makes the tab at `index` permanent; by default the active one. */
export function keepTabOpen(context: ContextId, index?: number): void {
  const tabs = tabsOf(store.getState(), context)
  setTabs(context, makePermanent(tabs, index ?? tabs.active))
}

/** The context's active tab, or Overview if it has none. */
export function getContextUrl(context: ContextId): string {
  const { addresses, active } = tabsOf(store.getState(), context)
  return addresses[active] ?? urlFor.overview(context)
}

/** Returns the view's last URL, including filters the user typed. Falls back to `address`. */
export function getLastUrl(context: ContextId, address: string): string {
  const state = store.getState()
  const identity = tabIdentity(address)
  const candidates = [...tabsOf(state, context).addresses, ...state.pastPreviews]
  const last = withoutLinkedFilters(candidates.find(other => tabIdentity(other) === identity) ?? address)
  const [wanted, previous] = [parseAddress(address), parseAddress(last)]
  // A list that a link opened in other namespaces returns to the selected ones.
  if (wanted?.view !== 'list' || previous === null) return last
  return formatAddress(withNamespaces(previous, wanted.query.namespaces, []))
}

/** Changes the address of each tab of a context. The tabs must keep their identity. */
export function mapTabs(context: ContextId, change: (address: Address) => Address): void {
  const convert = (url: string): string => {
    const address = parseAddress(url)
    if (address === null || !('context' in address) || address.context !== context) return url
    const changed = change(address)
    return changed === address ? url : formatAddress(changed)
  }
  const tabs = tabsOf(store.getState(), context)
  setTabs(context, { ...tabs, addresses: tabs.addresses.map(convert) })
  store.setState(({ pastPreviews }) => ({ pastPreviews: pastPreviews.map(convert) }))
}

/** Each context's closed tabs, most recent last. Not persisted. */
const closedTabs = new Map<ContextId, string[]>()
const maxClosedTabs = 30

function recordClosedTabs(context: ContextId, before: ContextTabs, after: ContextTabs): void {
  const removed = before.addresses.filter(address => !after.addresses.includes(address))
  closedTabs.set(context, [...(closedTabs.get(context) ?? []), ...removed].slice(-maxClosedTabs))
}

export function reopenClosedTab(context: ContextId): void {
  const address = closedTabs.get(context)?.pop()
  if (address === undefined) announce('No closed tab to reopen')
  else {
    visitTab(context, address, true)
    navigate(address)
  }
}

export function moveTabTo(context: ContextId, index: number, to: number): void {
  setTabs(context, moveTab(tabsOf(store.getState(), context), index, to))
}

export function moveActiveTab(context: ContextId, step: 1 | -1): void {
  const { active } = tabsOf(store.getState(), context)
  moveTabTo(context, active, active + step)
}

/** Closes all other tabs, or those to the right. */
export function closeTabsBeside(context: ContextId, index: number, scope: 'others' | 'right'): void {
  const before = tabsOf(store.getState(), context)
  const tabs = closeOthers(before, index, scope)
  recordClosedTabs(context, before, tabs)
  setTabs(context, tabs)
  const activeAddress = tabs.addresses[tabs.active]
  if (activeAddress !== undefined && activeAddress !== before.addresses[before.active])
    navigate(activeAddress, { replace: true })
}

export function closeOtherTabs(context: ContextId): void {
  closeTabsBeside(context, tabsOf(store.getState(), context).active, 'others')
}

/** Discards a context's tabs, such as after its removal from the kubeconfig. */
export function closeAllTabs(context: ContextId): void {
  setTabs(context, noTabs)
}

export function closeTabAt(context: ContextId, index: number): void {
  const before = tabsOf(store.getState(), context)
  const tabs = closeTab(before, index)
  recordClosedTabs(context, before, tabs)
  setTabs(context, tabs)
  if (index !== before.active) return
  navigate(tabs.addresses[tabs.active] ?? urlFor.contexts(), { replace: true })
}

/** Closes the active tab if it shows `address`, and activates the tab to its left. */
export function closeTabAndReturn(context: ContextId, address: Address): void {
  const tabs = tabsOf(store.getState(), context)
  if (tabs.addresses[tabs.active] !== formatAddress(address)) return
  setTabs(context, closeTab({ ...tabs, active: Math.max(0, tabs.active - 1) }, tabs.active))
  navigate(getContextUrl(context), { replace: true })
  requestViewFocus()
}

export function closeActiveTab(context: ContextId): void {
  closeTabAt(context, tabsOf(store.getState(), context).active)
}

/** Activates the next or previous tab. */
export function cycleTab(context: ContextId, step: 1 | -1): void {
  const { addresses, active } = tabsOf(store.getState(), context)
  const next = addresses[(active + step + addresses.length) % addresses.length]
  if (next !== undefined) navigate(next)
}

/** Restores saved tabs, syncs them with navigation and saves changes. Returns true once restored. */
export function usePersistTabs(address: Address, isPermanent: boolean): boolean {
  const saved = useSavedLayout()
  const isRestored = store(state => state.isRestored)
  useEffect(() => {
    if (isRestored || saved === null) return
    const contexts = sanitizeTabs(saved.tabs)
    store.setState({ contexts, isRestored: true })
    if (JSON.stringify(contexts) !== JSON.stringify(saved.tabs)) saveTabs(contexts)
  }, [isRestored, saved])
  useEffect(() => onLayoutRepaired(({ tabs }) => addSavedTabs(tabs)), [])
  useEffect(() => {
    if (!isRestored || !('context' in address)) return
    if (address.view === 'start') navigate(getContextUrl(address.context), { replace: true })
    else if (address.view === 'fleet') redirectToDrift(address.context, formatAddress(address))
    else visitTab(address.context, formatAddress(address), isPermanent)
  }, [isRestored, address, isPermanent])
  useEffect(() => {
    if (!isRestored) return
    return saveOnChange(store.subscribe, () => saveTabs(store.getState().contexts))
  }, [isRestored])
  return isRestored
}

/** Also closes a saved tab with this address, which would otherwise redirect every visit to its context. */
function redirectToDrift(context: ContextId, address: string): void {
  const tabs = tabsOf(store.getState(), context)
  const index = tabs.addresses.indexOf(address)
  if (index >= 0) setTabs(context, closeTab(tabs, index))
  navigate(urlFor.drift({ reference: context }), { replace: true })
}

function addSavedTabs(saved: Settings['tabs']): void {
  store.setState(state => {
    const merged = Object.entries(sanitizeTabs(saved)).map(
      ([context, tabs]) => [context, mergeSaved(tabsOf(state, context), tabs)] as const,
    )
    return { contexts: { ...state.contexts, ...Object.fromEntries(merged) } }
  })
}

function saveTabs(contexts: TabState['contexts']): void {
  saveLayout({ tabs: toMutable(contexts) })
}

/** Removes sensitive text that earlier versions stored in URLs, such as Secret manifests. */
function sanitizeTabs(contexts: TabState['contexts']): TabState['contexts'] {
  return Object.fromEntries(
    Object.entries(contexts).map(([context, tabs]) => [
      context,
      mergeDuplicates({ ...tabs, addresses: tabs.addresses.map(withoutSecrets) }),
    ]),
  )
}

function toMutable(contexts: TabState['contexts']): Settings['tabs'] {
  return mapValues(contexts, tabs => ({ ...tabs, addresses: [...tabs.addresses] }))
}
