import type { ApiClient } from '#main/cluster/api/index.ts'
import { ManagerReader } from '#main/features/writes/gitops/managers.ts'
import { readIfAllowed } from '#main/features/writes/plan/dryRun.ts'
import { isManifest } from '#main/features/writes/plan/request.ts'
import { createSchemaLookup } from '#main/features/writes/plan/schemas.ts'
import { getMergeSchema } from '#main/features/writes/work/jobs.ts'
import { applyJsonPatch } from '#shared/apiserver/patch/jsonPatch.ts'
import { type Commit, createCommit, undoesManualEdit } from '#shared/gitops/index.ts'
import { managedBy, namespaceOf } from '#shared/kinds/index.ts'
import type { Json, KubeObject, ObjectRef } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'

/** The lookup returns null for a fix that belongs in the cluster. A new object joins the source of a `related` one. */
export function createCommitLookup(
  api: ApiClient,
  related: readonly KubeObject[],
  signal: AbortSignal,
): (change: ObjectChange) => Promise<Commit | null> {
  const [managers, getSchema] = [new ManagerReader(api, signal), createSchemaLookup(api)]
  return async change => {
    const { before, after } = change
    // A fix deletes an object only to have it created again.
    if (after === null) return null
    const managed = related.filter(object => managedBy(object) !== null)
    const anchor = before ?? managed.find(object => namespaceOf(object) === namespaceOf(after)) ?? managed[0]
    const manager = anchor && (await managers.find(anchor))
    if (!manager) return null
    const schema = getMergeSchema(before && (await getSchema(before)))
    return undoesManualEdit(change, manager, schema) ? null : createCommit(change, manager, schema)
  }
}

export async function findPatchCommit(
  api: ApiClient,
  ref: ObjectRef,
  operations: readonly unknown[],
  signal: AbortSignal,
): Promise<Commit | null> {
  const before = await readIfAllowed(api, { ref }, signal)
  const result = before && applyJsonPatch(before as unknown as Json, operations)
  const after: unknown = result?.type === 'patched' ? result.document : null
  return isManifest(after) ? createCommitLookup(api, [], signal)({ before, after }) : null
}
