import { configurationFor, conflictsOfUpdate } from '#shared/apiserver/apply/configuration.ts'
import type { ApplyConflict } from '#shared/apiserver/apply/predict.ts'
import { mergeThreeWay, type Shape, withoutServerFields } from '#shared/diff/index.ts'
import { type FieldPath, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'
import { withFieldFrom } from '../plan/fields.ts'

export interface Editing {
  /** The object as opened or last rebased. */
  readonly base: KubeObject
  readonly edited: KubeObject
  readonly live: KubeObject
  readonly manager: string
  /** Fields that keep their live values, regardless of the edit. */
  readonly left: readonly FieldPath[]
}

export interface Edit {
  /** The live object with the edits merged in. Fields hidden from the editor are preserved. */
  readonly wanted: KubeObject
  /** The apply configuration, or null if an apply cannot express the edit (decision 13). */
  readonly applied: KubeObject | null
  /** Fields of other managers that the edit changes or removes. */
  readonly conflicts: readonly ApplyConflict[]
  /** Fields that another client also changed since `base`. */
  readonly overtaken: readonly FieldPath[]
}

export function editOf({ base, edited, live, manager, left }: Editing, shape: Shape): Edit {
  const hasAnnotations = live.metadata.annotations !== undefined
  const shown = (object: KubeObject, status: unknown): KubeObject => {
    const { metadata, ...rest } = withoutServerFields(object)
    return {
      ...rest,
      // Removing all visible annotations must not remove the hidden ones.
      metadata: hasAnnotations ? { ...metadata, annotations: metadata.annotations ?? {} } : metadata,
      ...(edited.status === undefined ? {} : { status }),
    }
  }
  const { merged, conflicts } = mergeThreeWay({
    base: shown(base, live.status),
    mine: shown(edited, edited.status),
    theirs: withoutManagedFields(live),
    shape,
  })
  const wanted = left.reduce((object, path) => withFieldFrom(object, live, path), merged) as KubeObject
  const wish = { live, wanted, manager, shape }
  return {
    wanted,
    applied: configurationFor(wish),
    conflicts: conflictsOfUpdate(wish),
    overtaken: conflicts.map(({ path }) => path),
  }
}
