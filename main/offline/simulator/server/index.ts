/** Serves the Kubernetes HTTP API from an in-memory store: lists, watches, discovery, reviews and writes. */

export { containerStatusOf, type LogRequest, type PodLogs } from './podLog.ts'
export { createSnapshotServer, type SnapshotServer } from './server.ts'
export { StatusError } from './status.ts'
export type { WebhookHandler } from './writes/index.ts'
