/**
 * Handles writes to the in-memory store. Each write runs through the admission chain with simulated webhooks,
 * and is then stored unless it is a dry run.
 */
export { shownScale } from './actions.ts'
export type { WriteListener } from './commit.ts'
export { managerOf } from './managers.ts'
export { bodyOptions, isDryRun, queryOptions } from './options.ts'
export type { WebhookScript } from './webhooks.ts'
export { Writes } from './writes.ts'
