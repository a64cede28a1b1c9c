/**
 * The kind registry (`registry.ts`) and the pure functions built on it: health, relations between
 * objects, actions, navigation groups and starter manifests.
 */
export * from './admission.ts'
export { bindingParameters } from './configuration.ts'
export { kindInfo, kindOf, ownedKinds, podSpecOf, referencesOf, resourceInfo, usersOf } from './info.ts'
export {
  type KindName,
  type Lookup,
  type MatchingLookup,
  mapSelector,
  type NamedLookup,
  selectorAt,
} from './lookup.ts'
export { type ManagedBy, managedBy } from './managedBy.ts'
export { mainOwner, type Owner } from './owners.ts'
export { isPortNumber, type PodPort, podPorts, portBehind, portOfPod, portOfService } from './podPorts.ts'
export { finalizersOf, healthOf, type ObjectHealth } from './state.ts'
export { type KindInfo, type KindOperation, type NavGroup, navGroups, type StreamActionId } from './types.ts'
export { podClaims } from './workloads.ts'
