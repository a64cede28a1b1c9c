import { getTabIdentity, parseAddress } from '#renderer/routing/index.ts'
import { moveItem } from './order.ts'

/** The tabs of one context. Each address is the in-app URL of a tab, and `active` is an index. */
export interface ContextTabs {
  readonly addresses: readonly string[]
  readonly active: number
  /** Index of the preview tab, which the next navigation reuses. */
  readonly preview?: number | undefined
}

export const noTabs: ContextTabs = { addresses: [], active: -1 }

export function tabIdentity(text: string): string {
  const address = parseAddress(text)
  return address === null ? text : getTabIdentity(address)
}

/**
 * Activates the tab that shows the address, or opens the address in the preview tab. With `isPermanent`,
 * opens a permanent tab instead and makes the previously active tab permanent too.
 */
export function visit(tabs: ContextTabs, address: string, isPermanent = false): ContextTabs {
  const { addresses, active, preview } = tabs
  const identity = tabIdentity(address)
  const index = addresses.findIndex(other => tabIdentity(other) === identity)
  if (index >= 0) {
    if (index === active && addresses[index] === address) return tabs
    return { ...tabs, addresses: addresses.with(index, address), active: index }
  }
  const inserted = addresses.toSpliced(active + 1, 0, address)
  if (isPermanent) return withAddresses(makePermanent(tabs, active), inserted, active + 1)
  if (preview === undefined || addresses[preview] === undefined)
    return { addresses: inserted, active: active + 1, preview: active + 1 }
  return { addresses: addresses.with(preview, address), active: preview, preview }
}

/** Merges stored tabs whose addresses now open the same view. The active tab wins, or else the first. */
export function mergeDuplicates(tabs: ContextTabs): ContextTabs {
  const identities = tabs.addresses.map(tabIdentity)
  const getPreferredIndex = (identity = '') =>
    identity === identities[tabs.active] ? tabs.active : identities.indexOf(identity)
  const addresses = tabs.addresses.filter((_, index) => getPreferredIndex(identities[index]) === index)
  if (addresses.length === identities.length) return tabs
  return withAddresses(tabs, addresses, remapIndex(tabs, addresses, tabs.active) ?? -1)
}

/** Puts the saved tabs that are not open before the open ones. The active tab stays active. */
export function mergeSaved(open: ContextTabs, saved: ContextTabs): ContextTabs {
  if (open.addresses.length === 0) return saved
  const identities = open.addresses.map(tabIdentity)
  const missing = saved.addresses.filter(address => !identities.includes(tabIdentity(address)))
  const previewIdentity = identities[open.preview ?? -1]
  const isSavedAsPermanent = saved.addresses.some(
    (address, index) => index !== saved.preview && tabIdentity(address) === previewIdentity,
  )
  const tabs = isSavedAsPermanent ? { ...open, preview: undefined } : open
  return withAddresses(tabs, [...missing, ...open.addresses], missing.length + open.active)
}

export function makePermanent(tabs: ContextTabs, index: number): ContextTabs {
  return index === tabs.preview ? { ...tabs, preview: undefined } : tabs
}

/** Closes a tab. If it was active, the tab on its right becomes active, or else the one on its left. */
export function closeTab(tabs: ContextTabs, index: number): ContextTabs {
  const addresses = tabs.addresses.toSpliced(index, 1)
  const active = index < tabs.active ? tabs.active - 1 : Math.min(tabs.active, addresses.length - 1)
  return withAddresses(tabs, addresses, active)
}

/** Moves a tab, which makes it permanent. The active tab stays active. */
export function moveTab(tabs: ContextTabs, from: number, to: number): ContextTabs {
  const addresses = moveItem(tabs.addresses, from, to)
  if (addresses === tabs.addresses) return tabs
  return withAddresses(
    makePermanent(tabs, from),
    addresses,
    remapIndex(tabs, addresses, tabs.active) ?? tabs.active,
  )
}

/** Closes all other tabs, or those on the right. */
export function closeOthers(tabs: ContextTabs, index: number, scope: 'others' | 'right'): ContextTabs {
  const addresses = tabs.addresses.filter((_, i) => i === index || (scope === 'right' && i < index))
  return withAddresses(tabs, addresses, remapIndex(tabs, addresses, tabs.active) ?? addresses.length - 1)
}

function withAddresses(tabs: ContextTabs, addresses: readonly string[], active: number): ContextTabs {
  return { addresses, active, preview: remapIndex(tabs, addresses, tabs.preview ?? -1) }
}

function remapIndex(tabs: ContextTabs, addresses: readonly string[], index: number): number | undefined {
  const position = addresses.indexOf(tabs.addresses[index] ?? '')
  return position < 0 ? undefined : position
}
