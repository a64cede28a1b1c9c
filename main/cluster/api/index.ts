/**
 * The Kubernetes API client for an open context: discovery, OpenAPI schemas, and get and list for any served
 * kind, including custom resources.
 */
export { getRequestBudget } from './budget.ts'
export { createApi, isAllowed, listObjects, type ResourceAttributes, readUpTo } from './client.ts'
export { Contexts, type ContextsDependencies, contextHandlers } from './contexts.ts'
export { isDryRunRejection } from './dryRunRejection.ts'
export { findAccessibleNamespaces, guessNamespaces } from './findNamespaces.ts'
export { getJson } from './getJson.ts'
export { resourceHandlers } from './handlers.ts'
export { listObjectPages, listPages } from './pages.ts'
export { resourcePath } from './paths.ts'
export { ReviewCache } from './reviewCache.ts'
export { readCurrentUser } from './reviewRequests.ts'
export { Semaphore } from './semaphore.ts'
export { readServerMetrics } from './serverMetrics.ts'
export type { ApiClient, ListOptions, ObjectList, OpenContexts } from './types.ts'
export { createNamespaceRecorder } from './usedNamespaces.ts'
