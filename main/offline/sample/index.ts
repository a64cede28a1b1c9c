/**
 * The sample cluster: a realistic online shop run by three teams. Some webhooks and policies are deliberately
 * broken, and background changes simulate a live cluster.
 */
export { createSampleStore, sampleObjects } from './build.ts'
export { Churn, createLargeStore } from './crowd.ts'
export { startSampleActivity } from './life.ts'
export { metricsKinds, updateMetrics } from './metrics.ts'
export { samplePodLogs } from './podLogs.ts'
export { sampleWebhooks } from './webhookAnswers.ts'
