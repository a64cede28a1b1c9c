/** Addresses: parsing, formatting and navigation. */
export {
  type Address,
  addressOf,
  formatAddress,
  identityOf,
  parseAddress,
  registerRoute,
  withoutSecrets,
} from './address.ts'
export type { AuditPlace, ScratchPlace } from './admissionPlaces.ts'
export type { ComparedObject, ComparePlace } from './comparePlace.ts'
export type { ExplorerPlace } from './explorerPlace.ts'
export { defaultNamespacesOf, firstListOf } from './firstList.ts'
export type { ListQuery } from './listQuery.ts'
export {
  type LogLooks,
  type LogPlace,
  type LogPlaceFilter,
  type LogTime,
  logTargetKey,
  logTimes,
  plainLogFilter,
  plainLogLooks,
  plainLogOptions,
} from './logPlace.ts'
export { currentAddress, goBack, historyReach, navigate, startNavigation, useAddress } from './navigation.ts'
export { ContextOpener, useContextOpener } from './opener.ts'
export { type AdmissionQuestion, plainQuestion } from './question.ts'
export { contextRoute, type Route } from './route.ts'
export { type AccessPlace, type NetworkPlace, routes } from './routes.ts'
