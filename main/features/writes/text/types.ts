import type { MergeSchema } from '#shared/diff/index.ts'
import type { FieldPath, KubeObject, ObjectRef } from '#shared/kube/index.ts'
import type { EditResult } from './edit.ts'
import type { ResolvedKind } from './resolve.ts'

/** One object of a manifest, with its live state. */
export interface WriteTarget {
  readonly object: KubeObject
  readonly ref: ObjectRef | null
  readonly resolvedKind: ResolvedKind
  readonly namespace: string
  readonly live: KubeObject | null
  readonly schema: MergeSchema
  /** The manifest changes `status`, and the kind has a status subresource. */
  readonly isStatusIgnored: boolean
  /** Set for an existing object that was opened in the editor. Other objects are sent as written. */
  readonly edit: EditResult | null
  /** Fields to leave unchanged. */
  readonly preservedPaths: readonly FieldPath[]
  /** The subset of `preservedPaths` whose ownership is also released. */
  readonly releasedPaths: readonly FieldPath[]
}
