import { getTabIdentity, type ListQuery, parseAddress, urlFor } from '#renderer/routing/index.ts'

const noFilters = { filter: '', labelSelector: '', fieldSelector: '' }
const serializeFilters = (query: typeof noFilters) => query.filter + query.labelSelector + query.fieldSelector
/** The filters that the user last entered in each list. */
const userFilters = new Map<string, string>()

export function rememberUserFilters(url: string, change: Partial<ListQuery>): void {
  const route = parseAddress(url)
  if (route?.view === 'list' && Object.keys(change).some(field => field in noFilters))
    userFilters.set(getTabIdentity(route), serializeFilters(route.query))
}

/** Removes the filter and selectors from a list URL if they came from a link rather than from user input. */
export function withoutLinkedFilters(url: string): string {
  const route = parseAddress(url)
  if (route?.view !== 'list') return url
  if ([userFilters.get(getTabIdentity(route)), ''].includes(serializeFilters(route.query))) return url
  return urlFor.list(route.context, route.resource, { ...route.query, ...noFilters, row: 0 })
}
