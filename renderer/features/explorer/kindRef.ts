import type { ContextId } from '#shared/kube/index.ts'

/** Identifies a group, version and kind in a context. */
export interface ContextKindRef {
  readonly context: ContextId
  readonly group: string
  readonly version: string
  readonly kind: string
}
