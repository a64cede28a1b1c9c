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
import type { KindSchema } from '#shared/ipc/index.ts'
import type { FieldPath, KubeObject } from '#shared/kube/index.ts'
import { computeEdits } from '#shared/manifest/edits.ts'
import { locateServerField } from '#shared/manifest/pathRange.ts'
import { type AttributionOptions, attributeChanges } from '../plan/changes.ts'
import { readDocuments } from '../text/documents.ts'
import { computeEdit, type EditInput } from '../text/edit.ts'

/** Pure computations on potentially large manifests. The first argument decides where a job runs. */
const jobs = {
  read: readDocuments,
  locate: locateServerField,
  edit: (input: EditInput, schema: KindSchema | null) => computeEdit(input, getMergeSchema(schema)),
  changes: ({ live, result, attribution }: ChangesInput, schema: KindSchema | null) =>
    attributeChanges(live, result, { ...attribution, schema: getMergeSchema(schema) }),
  merge: mergeText,
}

export type Jobs = typeof jobs
export type Job = readonly [name: keyof Jobs, args: readonly unknown[]]

export const runJob = ([name, args]: Job): unknown => Reflect.apply(jobs[name], undefined, args)

interface ChangesInput {
  readonly live: KubeObject | null
  readonly result: KubeObject
  readonly attribution: Omit<AttributionOptions, 'schema'>
}

const mergeSchemas = new WeakMap<KindSchema, MergeSchema>()

/** Derives the list types and merge keys from an OpenAPI schema. The result is cached. */
export function getMergeSchema(schema: KindSchema | null): MergeSchema {
  if (schema === null) return unknownSchema
  return getOrCreate(mergeSchemas, schema, () => createMergeSchema(schema))
}

const maxReportedChanges = 200

/**
 * Returns null if the text is invalid or does not contain the object.
 * @param acceptedPaths conflicts to resolve in favor of `theirs`
 */
function mergeText(
  text: string,
  base: KubeObject,
  theirs: KubeObject,
  acceptedPaths: readonly FieldPath[],
  schema: KindSchema | null,
) {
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
