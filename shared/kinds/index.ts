/**
 * The kind registry (`registry.ts`) and the pure functions built on it: health, relations between
 * objects, actions, navigation groups and starter manifests.
 */
export * from './admission.ts'
export { bindingParameters } from './configuration.ts'
export * from './health.ts'
export { jobStatus, nodeStatus, nodeStatusHealth } from './healthRules.ts'
export * from './info.ts'
export { type KindName, type Lookup, mapSelector, type NamedLookup, selectorAt } from './lookup.ts'
export { type ManagedBy, managedBy } from './managedBy.ts'
export { finalizersOf, mainOwner } from './owners.ts'
export { isPortNumber, podPorts, portBehind, portOfPod, portOfService } from './podPorts.ts'
export { inapplicableToPod, summarizePod } from './podStatus.ts'
export * from './types.ts'
export { podClaims } from './workloads.ts'
