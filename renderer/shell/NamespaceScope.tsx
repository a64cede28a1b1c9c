import { type ReactNode, useEffect } from 'react'
import { useLatest } from '#renderer/components/ui/index.ts'
import { NamespaceSelect } from '#renderer/components/view/NamespaceSelect.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useDiscovery, useSelectedNamespaces, useSettings } from '#renderer/platform/live/index.ts'
import { currentAddress, formatAddress, navigate, useAddress } from '#renderer/routing/index.ts'
import { isEqual, ownValue } from '#shared/kube/index.ts'
import { getLinkedNamespaces, withNamespaces } from './namespaceRoutes.ts'
import { mapTabs } from './tabStore.ts'

/** The namespace selector of the top bar. While a view has namespaces in its URL, it shows those. */
export function NamespaceScope({ context }: ContextProps): ReactNode {
  const address = useAddress()
  const selected = useSelectedNamespaces(context)
  const kinds = useDiscovery(context)?.resources ?? []
  const applyToTabs = (namespaces: readonly string[]): void => {
    mapTabs(context, tab => withNamespaces(tab, namespaces, kinds))
    navigate(formatAddress(withNamespaces(currentAddress(), namespaces, kinds)), { replace: true })
  }
  const applyRef = useLatest(applyToTabs)
  // Overview, an empty list, the context's settings and other windows can change the selection too.
  useEffect(
    () =>
      useSettings.subscribe((next, previous) => {
        const namespaces = ownValue(next?.defaultNamespaces, context)
        if (previous && namespaces && !isEqual(namespaces, ownValue(previous.defaultNamespaces, context)))
          applyRef.current(namespaces)
      }),
    [context],
  )
  return (
    <NamespaceSelect
      contexts={[context, ...(address.view === 'list' ? address.query.merged : [])]}
      selected={getLinkedNamespaces(address, kinds) ?? selected}
      onChange={applyToTabs}
    />
  )
}
