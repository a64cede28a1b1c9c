import { buildApplyConfiguration, findUpdateConflicts } from '#shared/apiserver/apply/configuration.ts'
import type { ApplyConflict } from '#shared/apiserver/apply/predict.ts'
import { type MergeSchema, mergeThreeWay, withFieldFrom, withoutServerFields } from '#shared/diff/index.ts'
import { type FieldPath, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'

export interface EditInput {
  /** The object as opened or last rebased. */
  readonly base: KubeObject
  readonly edited: KubeObject
  readonly live: KubeObject
  readonly manager: string
  /** Fields that keep their live values, regardless of the edit. */
  readonly preservedPaths: readonly FieldPath[]
}

export interface EditResult {
  /** The live object with the edits merged in. Fields hidden from the editor are preserved. */
  readonly desired: KubeObject
  /** The apply configuration, or null if server-side apply cannot express the edit. */
  readonly applied: KubeObject | null
  /** Fields of other managers that the edit changes or removes. */
  readonly conflicts: readonly ApplyConflict[]
  /** Fields that another client also changed since `base`. */
  readonly concurrentChanges: readonly FieldPath[]
}

export function computeEdit(
  { base, edited, live, manager, preservedPaths }: EditInput,
  schema: MergeSchema,
): EditResult {
  const hasAnnotations = live.metadata.annotations !== undefined
  const toEditable = (object: KubeObject, status: unknown): KubeObject => {
    const { metadata, ...rest } = withoutServerFields(object)
    return {
      ...rest,
      // Removing all visible annotations must not remove the hidden ones.
      metadata: hasAnnotations ? { ...metadata, annotations: metadata.annotations ?? {} } : metadata,
      ...(edited.status === undefined ? {} : { status }),
    }
  }
  const { merged, conflicts } = mergeThreeWay({
    base: toEditable(base, live.status),
    mine: toEditable(edited, edited.status),
    theirs: withoutManagedFields(live),
    shape: schema,
  })
  const desired = preservedPaths.reduce(
    (object, path) => withFieldFrom(object, live, path),
    merged,
  ) as KubeObject
  const update = { live, desired, manager, schema }
  return {
    desired,
    applied: buildApplyConfiguration(update),
    conflicts: findUpdateConflicts(update),
    concurrentChanges: conflicts.map(({ path }) => path),
  }
}
