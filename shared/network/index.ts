/** Reachability under NetworkPolicy and the admin policy kinds. docs/network.md describes the rules. */
export { anyAddress, parseBlock, privateAddresses, privateIpv4OrIpv6 } from './addresses.ts'
export * from './checks.ts'
export * from './connections.ts'
export { findCutOff } from './cutOff.ts'
export {
  cached,
  isNetworkPolicy,
  isUnevaluatedKind,
  type NetworkInput,
  NetworkModel,
  type Peer,
  policyKinds,
  type Workload,
} from './model.ts'
export { formatPorts, type Ports, parsePorts, portRange, toPorts } from './ports.ts'
export * from './question.ts'
export { overlaps } from './ranges.ts'
export { type NetworkRef, refId, refOf } from './refs.ts'
export { type WorkloadFacts, workloadFacts } from './workloads.ts'
