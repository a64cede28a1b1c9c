/** Addresses: parsing, formatting and navigation. */
export {
  type Address,
  addressOf,
  formatAddress,
  getTabIdentity,
  parseAddress,
  registerRoute,
  withoutSecrets,
} from './address.ts'
export type { AuditParams, PlaygroundParams } from './admissionPlaces.ts'
export type { ComparedObject, CompareParams } from './comparePlace.ts'
export type { ExplorerParams } from './explorerPlace.ts'
export { getDefaultListUrl, getDefaultNamespaces } from './firstList.ts'
export type { ListQuery } from './listQuery.ts'
export {
  defaultLogDisplay,
  defaultLogFilter,
  defaultLogOptions,
  type LogDisplayOptions,
  type LogFilterParams,
  type LogParams,
  type LogTimeFormat,
  logTargetKey,
  logTimeFormats,
} from './logPlace.ts'
export {
  currentAddress,
  getHistoryAvailability,
  goBack,
  navigate,
  startNavigation,
  useAddress,
} from './navigation.ts'
export { ContextOpener, useContextOpener } from './opener.ts'
export { type AdmissionQuery, defaultAdmissionQuery } from './question.ts'
export { contextRoute, type Route } from './route.ts'
export { type AccessParams, type NetworkParams, routes } from './routes.ts'
