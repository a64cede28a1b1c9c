/** The status of webhooks, from their configuration, certificates, API server metrics, errors and tests. */
export { type EventIndex, indexEvents } from './events.ts'
export { callNames, failureReason } from './health.ts'
export { AdmissionMetrics, addCounts, formatLatency, quantile } from './metrics.ts'
export { servingFaults } from './serving.ts'
export type {
  CallEvidence,
  CallTarget,
  Counts,
  MeasuresNote,
  Observation,
  ServingCertificate,
  WebhookHealth,
  WebhookTest,
} from './types.ts'
export { callError, failedWebhook } from './verdict.ts'
