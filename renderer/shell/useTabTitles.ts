import { useDiscovery, useStream } from '#renderer/platform/live/index.ts'
import { parseAddress } from '#renderer/routing/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type TabTitle, viewOf } from './viewRegistry.ts'

/** Returns a function that gives the tab title for an address. */
export function useTabTitles(context: ContextId): (address: string) => TabTitle {
  const kinds = useDiscovery(context)?.resources ?? []
  const drafts = useStream('writes.drafts', {}).value ?? []
  return text => {
    const address = parseAddress(text)
    const view = address && viewOf(address)
    if (!address || !view) return { title: text, detail: '' }
    return { title: view.title, detail: '', ...view.tabTitle?.(address, { kinds, drafts }) }
  }
}
