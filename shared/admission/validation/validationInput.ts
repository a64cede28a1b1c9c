import type { JsonObject } from '#shared/kube/index.ts'

export interface ValidationInput {
  readonly object: JsonObject
  /** The stored object, or null for a create. */
  readonly old: JsonObject | null
  /** The API server's minor version. */
  readonly minor: number
}
