import { configurationFor, conflictsOfUpdate } from '#shared/apiserver/apply/configuration.ts'
import type { ApplyConflict } from '#shared/apiserver/apply/predict.ts'
import { mergeThreeWay, type Shape, withoutServerFields } from '#shared/diff/index.ts'
import { type FieldPath, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'
import { withFieldFrom } from '../plan/fields.ts'

export interface Editing {
  /** As it was opened or last merged, as the text has it, and as it is now. */
  readonly base: KubeObject
  readonly edited: KubeObject
  readonly live: KubeObject
  readonly manager: string
  /** Places that stay as they are, whatever the text says. */
  readonly left: readonly FieldPath[]
}

/** What an edited object asks for. */
export interface Edit {
  /** What is live with what was edited; what the text does not show stays. */
  readonly wanted: KubeObject
  /** What is applied for that; null where no apply does it (decision 13). */
  readonly applied: KubeObject | null
  /** Fields of other managers that it changes or removes. */
  readonly conflicts: readonly ApplyConflict[]
  /** Fields that somebody else changed too, and that were not merged yet. */
  readonly overtaken: readonly FieldPath[]
}

export function editOf({ base, edited, live, manager, left }: Editing, shape: Shape): Edit {
  const hasAnnotations = live.metadata.annotations !== undefined
  const shown = (object: KubeObject, status: unknown): KubeObject => {
    const { metadata, ...rest } = withoutServerFields(object)
    return {
      ...rest,
      // Who removes all annotations of the text does not mean those that it does not show.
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
