/** Route parsing, URL formatting and navigation. */
export * from './address.ts'
export type { AuditParams, PlaygroundParams } from './admissionParams.ts'
export { type AdmissionQuery, defaultAdmissionQuery } from './admissionQuery.ts'
export type { ComparedObject, CompareParams } from './compareParams.ts'
export { getDefaultListUrl, getDefaultNamespaces } from './defaultList.ts'
export type { DriftParams } from './driftRoute.ts'
export type { ExplorerParams } from './explorerParams.ts'
export type { ListQuery } from './listQuery.ts'
export * from './logParams.ts'
export * from './navigation.ts'
export { ContextOpener, useContextOpener } from './opener.ts'

export { type AccessParams, type NetworkParams, routes } from './routes.ts'
