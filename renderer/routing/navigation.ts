import { create } from 'zustand'
import { type Address, formatAddress, parseAddress } from './address.ts'

export const useAddress = create<Address>()(() => ({ view: 'contexts' }))

/** Starts tracking the page's URL. Called once at startup. */
export function startNavigation(): void {
  window.addEventListener('popstate', syncFromLocation)
  window.addEventListener('hashchange', syncFromLocation)
  syncFromLocation()
}

/** Returns the current address, for use outside React components. */
export function currentAddress(): Address {
  return useAddress.getState()
}

/**
 * Navigates to a URL built by `urlFor`, and ignores invalid URLs. `replace` avoids adding a history entry,
 * for changes within a view such as typing a filter.
 */
export function navigate(url: string, options: { readonly replace?: boolean } = {}): void {
  const next = parseAddress(url)
  if (next === null) return
  const nextUrl = formatAddress(next)
  if (nextUrl === formatAddress(currentAddress()) && location.hash !== '') return
  if (options.replace) history.replaceState({ depth: getHistoryDepth() }, '', nextUrl)
  else history.pushState({ depth: getHistoryDepth() + 1 }, '', nextUrl)
  setCurrent(next)
}

/** Goes back, unless that would leave the app. */
export function goBack(): void {
  if (getHistoryDepth() > 0) history.back()
}

/** Returns whether back and forward navigation are available. */
export function getHistoryAvailability(): { readonly canGoBack: boolean; readonly canGoForward: boolean } {
  return { canGoBack: getHistoryDepth() > 0, canGoForward: window.navigation.canGoForward }
}

/** Returns the number of in-app history entries before the current one. */
function getHistoryDepth(): number {
  const state: unknown = history.state
  return typeof state === 'object' && state !== null && 'depth' in state ? Number(state.depth) : 0
}

function syncFromLocation(): void {
  setCurrent(parseAddress(location.hash) ?? { view: 'contexts' })
}

function setCurrent(next: Address): void {
  if (formatAddress(next) !== formatAddress(currentAddress())) useAddress.setState(next, true)
}
