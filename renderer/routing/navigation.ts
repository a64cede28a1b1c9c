import { useSyncExternalStore } from 'react'
import { type Address, formatAddress, parseAddress } from './address.ts'

const listeners = new Set<() => void>()
let current: Address = { view: 'contexts' }

/** Starts tracking the page's URL. Called once at startup. */
export function startNavigation(): void {
  window.addEventListener('popstate', read)
  window.addEventListener('hashchange', read)
  read()
}

export function useAddress(): Address {
  return useSyncExternalStore(subscribe, () => current)
}

/** Returns the current address, for use outside React components. */
export function currentAddress(): Address {
  return current
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/**
 * Navigates to a URL built by `addressOf`, and ignores invalid URLs. `replace` avoids adding a history entry,
 * for changes within a view such as typing a filter.
 */
export function navigate(address: string, options: { readonly replace?: boolean } = {}): void {
  const next = parseAddress(address)
  if (next === null) return
  const text = formatAddress(next)
  if (text === formatAddress(current) && location.hash !== '') return
  if (options.replace) history.replaceState({ depth: depth() }, '', text)
  else history.pushState({ depth: depth() + 1 }, '', text)
  set(next)
}

/** Goes back, unless that would leave the app. */
export function goBack(): void {
  if (depth() > 0) history.back()
}

/** Returns whether back and forward navigation are available. */
export function historyReach(): { readonly back: boolean; readonly forward: boolean } {
  return { back: depth() > 0, forward: window.navigation.canGoForward }
}

/** Returns the number of in-app history entries before the current one. */
function depth(): number {
  const state: unknown = history.state
  return typeof state === 'object' && state !== null && 'depth' in state ? Number(state.depth) : 0
}

function read(): void {
  set(parseAddress(location.hash) ?? { view: 'contexts' })
}

function set(next: Address): void {
  if (formatAddress(next) === formatAddress(current)) return
  current = next
  for (const listener of [...listeners]) listener()
}
