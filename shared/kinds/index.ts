/**
 * The kind registry (`kindRegistry.ts`) and the pure functions built on it: health, relations between
 * objects, actions, navigation groups and starter manifests.
 */
export * from './admission.ts'
export { applicationGroupId, detectApplication, isRemoteDelivery } from './applications.ts'
export { bindingParamReferences, webhookKinds } from './configuration.ts'
export * from './crdVersions.ts'
export {
  type DeliveryKind,
  deliveryGroups,
  deliveryKindOf,
  deploysObjects,
  type FluxReference,
  getArgoSources,
  getAutomatedSync,
  getFluxDependencies,
  getFluxSource,
} from './deliveries.ts'
export { getUnavailableDeliveryOperations, isDeliverySuspended, isFluxObject } from './deliveryEntries.ts'
export * from './deliveryStatus.ts'
export type * from './graphTypes.ts'
export * from './health.ts'
export { nodeStatus } from './healthCluster.ts'
export { hasStatus, jobStatus, noStatusHealth } from './healthRules.ts'
export * from './info.ts'
export { findKindCaseError } from './kindCase.ts'
export * from './lookup.ts'
export { type ManagedBy, managedBy, toolFieldManagers } from './managedBy.ts'
export { getRouteBackends, routeKinds } from './network.ts'
export { extractKeywords, finalizersOf, mainOwner, ownersOf } from './owners.ts'
export { findServicePort, isPortNumber, podPorts, resolvePodPort, resolveTargetPort } from './podPorts.ts'
export { getUnavailablePodActions, summarizePod } from './podStatus.ts'
export { constraintGroup } from './policyEngines.ts'
export * from './types.ts'
export { podSelectorKinds } from './workloads.ts'
