/**
 * The policies of every engine in one model, which the Policies and Coverage views display. To add an
 * engine, write a function that returns a `CatalogSource` and list it in `main/admission/catalog.ts`.
 */
export { actionsOf, catalogNamespace, listingsOf, policyCatalog, problemsOf, statusOf } from './catalog.ts'
export {
  type Coverage,
  coverageOf,
  coverageStates,
  describeCondition,
  mayApply,
  namespaceSelection,
} from './coverage.ts'
export { enginePolicyAddress } from './engineIds.ts'
export { nativePolicies } from './native.ts'
export { podSecurityIn } from './podSecurity.ts'
export type {
  CatalogBinding,
  CatalogCode,
  CatalogNamespace,
  CatalogPolicy,
  CatalogRule,
  CoverageState,
  PolicyCatalog,
  PolicyStatus,
} from './types.ts'
export { webhookAsPolicy } from './webhooks.ts'
