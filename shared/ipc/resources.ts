import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

/** The resources that the API server serves. A failed group does not affect the others. */
export interface Discovery {
  readonly resources: readonly ResourceInfo[]
  readonly failures: readonly DiscoveryFailure[]
  /** The time of the last complete refresh in milliseconds since the epoch, or 0. */
  readonly readAt: number
}

export interface DiscoveryFailure {
  readonly groupVersion: string
  readonly error: AppErrorBody
}

/** A kind's OpenAPI v3 schema and all schemas it references. */
export interface KindSchema {
  /** The kind's key in `schemas`. */
  readonly root: string
  readonly schemas: Readonly<Record<string, unknown>>
}

export const resources = {
  'resources.discovery': stateStream<Discovery>()(z.strictObject({ context: contextId }), noParams),
  'resources.refresh': method<null>()(z.strictObject({ context: contextId })),
  'resources.schema': method<KindSchema>()(
    z.strictObject({ context: contextId, group: z.string(), version: z.string(), kind: z.string() }),
  ),
  /** Streams the namespace list, falling back to known namespaces if listing is forbidden. */
  'resources.namespaces': stateStream<NamespaceList>()(
    z.strictObject({
      context: contextId,
      /** If set, the fallback also tries these names, and those that the user's identity and rules suggest. */
      candidates: z.array(z.string().max(253)).max(50).optional(),
    }),
    noParams,
  ),
}

export interface NamespaceList {
  readonly names: readonly string[]
  /** False if listing is forbidden, so `names` has only the known, readable namespaces. */
  readonly complete: boolean
  readonly error?: AppErrorBody
}
