/**
 * The API of one open context: discovery (aggregated, per group, and with what failed named),
 * OpenAPI schemas on demand, and the verbs that read. Any kind a server offers works through
 * it, custom ones too.
 */
export { budgetOf } from './budget.ts'
export { createApi, isAllowed, type Right } from './client.ts'
export { type Contexts, type ContextsSources, contextHandlers, createContexts } from './contexts.ts'
export { resourceHandlers } from './handlers.ts'
export { resourcePath } from './paths.ts'
export { readSelf } from './reviewRequests.ts'
export { Reviews } from './reviews.ts'
export type { ApiClient, ListOptions, OpenContexts } from './types.ts'
export { noteNamespaces } from './usedNamespaces.ts'
