import { addressOf, identityOf, type ListQuery, parseAddress } from '#renderer/routing/index.ts'

const noFilters = { filter: '', labelSelector: '', fieldSelector: '' }
const filtersOf = (query: typeof noFilters) => query.filter + query.labelSelector + query.fieldSelector
/** The filters that the user last entered in each list. */
const typed = new Map<string, string>()

export function noteTypedFilters(text: string, change: Partial<ListQuery>): void {
  const address = parseAddress(text)
  if (address?.view === 'list' && Object.keys(change).some(field => field in noFilters))
    typed.set(identityOf(address), filtersOf(address.query))
}

/** Removes a list's filter and selectors unless the user entered them. */
export function withoutLinkedFilters(text: string): string {
  const address = parseAddress(text)
  if (address?.view !== 'list') return text
  if ([typed.get(identityOf(address)), ''].includes(filtersOf(address.query))) return text
  return addressOf.list(address.context, address.resource, { ...address.query, ...noFilters, row: 0 })
}
