import {
  changesOf,
  compare,
  mergeThreeWay,
  type Shape,
  shapeOfSchema,
  unknownShape,
} from '#shared/diff/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { AttributedChange, KindSchema } from '#shared/ipc/index.ts'
import type { FieldPath, KubeObject } from '#shared/kube/index.ts'
import { editsFor } from '#shared/manifest/edits.ts'
import type { TextEdit } from '#shared/manifest/problems.ts'
import { type Attribution, attributedChanges } from '../plan/changes.ts'
import { withFieldFrom } from '../plan/fields.ts'
import { placeOfServerField, type ReadDocuments, readDocuments } from '../text/documents.ts'
import { type Edit, type Editing, editOf } from '../text/edit.ts'

/** Pure computations on potentially large manifests. */
export type Job =
  | { readonly type: 'read'; readonly text: string; readonly isPatch?: boolean }
  | {
      readonly type: 'locate'
      readonly text: string
      readonly document: number
      readonly path: readonly (string | number)[]
      readonly field: string
    }
  | (Editing & { readonly type: 'edit'; readonly schema: KindSchema | null })
  | {
      readonly type: 'changes'
      readonly live: KubeObject | null
      readonly result: KubeObject
      readonly attribution: Omit<Attribution, 'shape'>
      readonly schema: KindSchema | null
    }
  | {
      readonly type: 'merge'
      readonly text: string
      readonly base: KubeObject
      readonly theirs: KubeObject
      /** Conflicts to resolve in favor of `theirs`. */
      readonly yielded: readonly FieldPath[]
      readonly schema: KindSchema | null
    }

export interface Answers {
  readonly read: ReadDocuments
  readonly locate: { readonly line: number; readonly column: number } | null
  readonly edit: Edit
  readonly changes: readonly AttributedChange[]
  /** Null if the text is invalid or does not contain the object. */
  readonly merge: {
    readonly mine: KubeObject
    readonly edits: readonly TextEdit[]
    readonly conflicts: readonly FieldPath[]
    readonly taken: readonly {
      readonly path: FieldPath
      readonly kind: 'added' | 'removed' | 'changed' | 'moved'
    }[]
  } | null
}

const shapes = new WeakMap<KindSchema, Shape>()

/** Returns the cached merge shape for a schema. */
export function shapeFor(schema: KindSchema | null): Shape {
  if (schema === null) return unknownShape
  const known = shapes.get(schema)
  if (known !== undefined) return known
  const shape = shapeOfSchema(schema)
  shapes.set(schema, shape)
  return shape
}

export function answerTo<J extends Job>(job: J): Answers[J['type']] {
  return answer(job) as Answers[J['type']]
}

function answer(job: Job): Answers[Job['type']] {
  switch (job.type) {
    case 'read':
      return readDocuments(job.text, job.isPatch)
    case 'locate':
      return placeOfServerField(job.text, job.document, job.path, job.field)
    case 'edit':
      return editOf(job, shapeFor(job.schema))
    case 'changes':
      return attributedChanges(job.live, job.result, { ...job.attribution, shape: shapeFor(job.schema) })
    case 'merge':
      return merged(job)
    default:
      return assertNever(job)
  }
}

const mostTaken = 200

function merged({ text, base, theirs, yielded, schema }: Extract<Job, { type: 'merge' }>): Answers['merge'] {
  const shape = shapeFor(schema)
  const { objects, problems } = readDocuments(text)
  const mine = objects.find(
    ({ object }) => object.kind === base.kind && object.metadata.name === base.metadata.name,
  )
  if (mine === undefined || mine.path.length > 0 || problems.some(({ severity }) => severity === 'error'))
    return null
  const kept = yielded.reduce<unknown>((object, path) => withFieldFrom(object, theirs, path), mine.object)
  const { merged: whole, conflicts } = mergeThreeWay({ base, mine: kept, theirs, shape })
  return {
    mine: mine.object,
    edits: editsFor(text, mine.document, whole, shape),
    conflicts: conflicts.map(({ path }) => path),
    taken: changesOf(compare(base, theirs, { shape }))
      .slice(0, mostTaken)
      .map(({ path, kind }) => ({ path, kind })),
  }
}
