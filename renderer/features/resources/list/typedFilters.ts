import { addressOf, getTabIdentity, type ListQuery, parseAddress } from '#renderer/routing/index.ts'

const noFilters = { filter: '', labelSelector: '', fieldSelector: '' }
const filtersOf = (query: typeof noFilters) => query.filter + query.labelSelector + query.fieldSelector
/** The filters that the user last entered in each list. */
const typedFilters = new Map<string, string>()

export function rememberTypedFilters(url: string, change: Partial<ListQuery>): void {
  const route = parseAddress(url)
  if (route?.view === 'list' && Object.keys(change).some(field => field in noFilters))
    typedFilters.set(getTabIdentity(route), filtersOf(route.query))
}

/** Removes the filter and selectors from a list URL if they came from a link rather than from user input. */
export function withoutLinkedFilters(url: string): string {
  const route = parseAddress(url)
  if (route?.view !== 'list') return url
  if ([typedFilters.get(getTabIdentity(route)), ''].includes(filtersOf(route.query))) return url
  return addressOf.list(route.context, route.resource, { ...route.query, ...noFilters, row: 0 })
}
