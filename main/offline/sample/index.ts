/**
 * The sample cluster: a realistic online shop run by three teams. Some webhooks and policies are deliberately
 * broken, and background changes simulate a live cluster.
 */
export { sampleObjects, sampleStore } from './build.ts'
export { Churn, crowdedStore } from './crowd.ts'
export { startSampleLife } from './life.ts'
export { measure, metricsKinds } from './metrics.ts'
export { samplePodLogs } from './podLogs.ts'
export { sampleWebhooks } from './webhookAnswers.ts'
