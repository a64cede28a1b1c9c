/** Lists, the map and Coverage keep namespaces in their URL, so that a link always opens the same objects. */

import type { Address } from '#renderer/routing/index.ts'
import { isEqual, type ResourceInfo } from '#shared/kube/index.ts'
import { findKind } from './tabTitles.ts'

/** The namespaces that the address shows, where empty means all. Null if it follows the selection. */
export function getLinkedNamespaces(
  address: Address,
  kinds: readonly ResourceInfo[],
): readonly string[] | null {
  if (address.view === 'map' && address.namespace !== null)
    return address.namespace ? [address.namespace] : []
  if (address.view === 'coverage' && address.namespace !== '') return [address.namespace]
  if (address.view !== 'list' || findKind(kinds, address.resource)?.namespaced === false) return null
  return address.query.namespaces
}

/** The address after the user selects these namespaces. */
export function withNamespaces(
  address: Address,
  namespaces: readonly string[],
  kinds: readonly ResourceInfo[],
): Address {
  const linked = getLinkedNamespaces(address, kinds)
  if (linked === null || isEqual(linked, namespaces)) return address
  if (address.view === 'map') return { ...address, namespace: null, group: '' }
  if (address.view === 'coverage') return { ...address, namespace: '' }
  return address.view === 'list' ? { ...address, query: { ...address.query, namespaces, row: 0 } } : address
}
