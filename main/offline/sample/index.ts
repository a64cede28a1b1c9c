/**
 * The sample cluster: a realistic online shop run by three teams. Some webhooks and policies are deliberately
 * broken, and background changes simulate a live cluster.
 */

export { startSampleActivity } from './activity.ts'
export { createSampleStore, sampleObjects } from './build.ts'
export { metricsKinds, updateMetrics } from './metrics.ts'
export { createSamplePodLogs } from './podLogs.ts'
export { sampleWebhooks } from './webhookResponses.ts'
