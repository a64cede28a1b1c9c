/**
 * Handles writes to the in-memory store. Each write runs through the admission chain with simulated webhooks,
 * and is then stored unless it is a dry run.
 */
export { serializeScale } from './actions.ts'
export { resolveFieldManager } from './managers.ts'
export { isDryRun, parseWriteOptions } from './options.ts'
export type { WriteListener } from './storeWriter.ts'
export type { WebhookHandler } from './webhooks.ts'
export { WriteHandler } from './writeHandler.ts'
