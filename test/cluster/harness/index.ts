/**
 * The test cluster harness. `startCluster` runs a real control plane (etcd, API server, controllers and
 * scheduler), fake nodes that run pods, and a recording webhook server. `startProxy` puts a fault-injecting
 * proxy in front of it. Both run as child processes that exit with this one. The binary is rebuilt when
 * stale; `ClusterUnavailableError` is thrown if it cannot be built.
 */
export { ClusterUnavailableError } from './binary.ts'
export type {
  ChurnCounts,
  ChurnOptions,
  Cluster,
  ClusterOptions,
  ClusterUser,
  KubectlOptions,
  LoadKind,
  LoadOptions,
  SeedOptions,
} from './cluster.ts'
export { startCluster } from './cluster.ts'
export type { CommandResult } from './command.ts'
export { type OldServer, startOldServer } from './oldServer.ts'
export type { ActiveFault, Fault, FaultMatch, FaultProxy, ProxyStats } from './proxy.ts'
export { startProxy } from './proxy.ts'
export type { ScriptedResponse, Webhook, WebhookClientConfig, WebhookRecord } from './webhook.ts'
