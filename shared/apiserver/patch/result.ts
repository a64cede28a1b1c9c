import type { Json, JsonObject } from '#shared/kube/index.ts'

export type PatchResult =
  | { readonly type: 'patched'; readonly document: Json }
  /** The patch is malformed. This is a webhook call error, subject to `failurePolicy`. */
  | { readonly type: 'undecodable'; readonly message: string }
  /** The patch does not apply. This fails the request regardless of `failurePolicy`. */
  | { readonly type: 'failed'; readonly message: string }

export interface PatchOptions {
  /** Set for mutating policies, where a failed `test` leaves the document unchanged. */
  readonly ignoreTestFailure?: boolean
}

export type MergeResult =
  | { readonly type: 'merged'; readonly document: JsonObject }
  | { readonly type: 'failed'; readonly message: string }
