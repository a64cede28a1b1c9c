import { copyText } from '#renderer/components/ui/index.ts'
import { isDesktop } from '#renderer/platform/bridge/index.ts'
import { currentContexts } from '#renderer/platform/live/index.ts'
import { type Address, formatAddress, mapContexts, parseAddress } from '#renderer/routing/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'

/** Copies a link to a view: `gatehouse://…` in the desktop app, the page's URL in a browser. */
export function copyLink(hash: string): void {
  const address = isDesktop() ? parseAddress(hash) : null
  const link =
    address === null
      ? `${location.origin}${location.pathname}${hash}`
      : toDeepLink(address, currentContexts())
  void copyText(link, 'link')
}

/** The deep link to a view. It uses the context's name if that is unique, so that it works on other machines. */
export function toDeepLink(address: Address, contexts: readonly ContextEntry[]): string {
  const path = formatAddress(mapContexts(address, context => toPortableName(context, contexts))).replace(
    /^#\/?/,
    '',
  )
  return `gatehouse://${path}`
}

function toPortableName(context: string, contexts: readonly ContextEntry[]): string {
  const name = contexts.find(({ id }) => id === context)?.name
  if (name === undefined) return context
  const isUnique = contexts.filter(entry => entry.name === name || entry.id === name).length === 1
  return isUnique ? name : context
}
