/**
 * Keeps collections in sync with the cluster. Each store lists its own objects, then shares a watch with the
 * other stores of its resource where possible (see `ResourceFeeds`). Errors map to phases:
 * - 401 waits for a login.
 * - 403 polls a single object with get. Otherwise it reports the denial and the namespaces that are readable.
 * - 404 means that the kind was removed.
 * - 410 relists while keeping the rows.
 * - 429 honors Retry-After.
 * - A lost or silent connection becomes stale within seconds and reconnects automatically.
 */

export { backgroundSlicer, TimeSlicer } from '#main/platform/workers/timeSlicer.ts'
export { Decoder, isTable } from './decode.ts'
export { LineSplitter } from './lines.ts'
export { namespaceHandlers } from './namespaces.ts'
export { isNamespaceResource, listRequest, nameSelector } from './target.ts'
export type * from './types.ts'
export { watchApiExtensions } from './watchApiExtensions.ts'
export { createWatches } from './watches.ts'
