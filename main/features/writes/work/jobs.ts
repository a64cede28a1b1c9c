import { getOrCreate } from '#shared/async/index.ts'
import {
  compare,
  createMergeSchema,
  listChanges,
  type MergeSchema,
  mergeThreeWay,
  unknownSchema,
  withFieldFrom,
} from '#shared/diff/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { AttributedChange, KindSchema } from '#shared/ipc/index.ts'
import type { FieldPath, KubeObject } from '#shared/kube/index.ts'
import { computeEdits } from '#shared/manifest/edits.ts'
import { locateServerField } from '#shared/manifest/pathRange.ts'
import { type AttributionOptions, attributeChanges } from '../plan/changes.ts'
import { type ParsedDocuments, readDocuments } from '../text/documents.ts'
import { computeEdit, type EditInput, type EditResult } from '../text/edit.ts'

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
  | (EditInput & { readonly type: 'edit'; readonly schema: KindSchema | null })
  | {
      readonly type: 'changes'
      readonly live: KubeObject | null
      readonly result: KubeObject
      readonly attribution: Omit<AttributionOptions, 'schema'>
      readonly schema: KindSchema | null
    }
  | {
      readonly type: 'merge'
      readonly text: string
      readonly base: KubeObject
      readonly theirs: KubeObject
      /** Conflicts to resolve in favor of `theirs`. */
      readonly acceptedPaths: readonly FieldPath[]
      readonly schema: KindSchema | null
    }

export interface JobResults {
  readonly read: ParsedDocuments
  readonly locate: { readonly line: number; readonly column: number } | null
  readonly edit: EditResult
  readonly changes: readonly AttributedChange[]
  /** Null if the text is invalid or does not contain the object. */
  readonly merge: ReturnType<typeof mergeText>
}

const mergeSchemas = new WeakMap<KindSchema, MergeSchema>()

/** Derives the list types and merge keys from an OpenAPI schema. The result is cached. */
export function getMergeSchema(schema: KindSchema | null): MergeSchema {
  if (schema === null) return unknownSchema
  return getOrCreate(mergeSchemas, schema, () => createMergeSchema(schema))
}

export function runJob<J extends Job>(job: J): JobResults[J['type']] {
  return dispatch(job) as JobResults[J['type']]
}

function dispatch(job: Job): JobResults[Job['type']] {
  switch (job.type) {
    case 'read':
      return readDocuments(job.text, job.isPatch)
    case 'locate':
      return locateServerField(job.text, job.document, job.path, job.field)
    case 'edit':
      return computeEdit(job, getMergeSchema(job.schema))
    case 'changes':
      return attributeChanges(job.live, job.result, {
        ...job.attribution,
        schema: getMergeSchema(job.schema),
      })
    case 'merge':
      return mergeText(job)
    default:
      return assertNever(job)
  }
}

const maxReportedChanges = 200

function mergeText({ text, base, theirs, acceptedPaths, schema }: Extract<Job, { type: 'merge' }>) {
  const mergeSchema = getMergeSchema(schema)
  const { objects, problems } = readDocuments(text)
  const edited = objects.find(
    ({ object }) => object.kind === base.kind && object.metadata.name === base.metadata.name,
  )
  if (edited === undefined || edited.path.length > 0 || problems.some(({ severity }) => severity === 'error'))
    return null
  const resolved = acceptedPaths.reduce<unknown>(
    (object, path) => withFieldFrom(object, theirs, path),
    edited.object,
  )
  const { merged, conflicts } = mergeThreeWay({ base, mine: resolved, theirs, shape: mergeSchema })
  return {
    mine: edited.object,
    edits: computeEdits(text, edited.document, merged, mergeSchema),
    conflicts: conflicts.map(({ path }) => path),
    theirChanges: listChanges(compare(base, theirs, { schema: mergeSchema }))
      .slice(0, maxReportedChanges)
      .map(({ path, kind }) => ({ path, kind })),
  }
}
