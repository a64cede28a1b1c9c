/** Addresses: parsing, formatting and navigation. */
export {
  type Address,
  addressOf,
  formatAddress,
  type ListQuery,
  parseAddress,
  withoutSecrets,
} from './address.ts'
export type { AuditPlace, ScratchPlace } from './admissionPlaces.ts'
export type { ComparedObject, ComparePlace } from './comparePlace.ts'
export { copyLink } from './copyLink.ts'
export type { ExplorerPlace } from './explorerPlace.ts'
export { firstListOf } from './firstList.ts'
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
