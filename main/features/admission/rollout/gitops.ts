import type { ApiClient } from '#main/cluster/api/index.ts'
import { ManagerReader } from '#main/features/writes/gitops/managers.ts'
import { appFieldManager, formatObjectName } from '#main/features/writes/plan/request.ts'
import { createSchemaLookup } from '#main/features/writes/plan/schemas.ts'
import { toPortableManifest } from '#main/features/writes/text/portable.ts'
import { getMergeSchema } from '#main/features/writes/work/jobs.ts'
import {
  type Commit,
  createCommit,
  describeRevert,
  mergeCommits,
  predictRevert,
} from '#shared/gitops/index.ts'
import type { RolloutCommits } from '#shared/ipc/index.ts'
import { managedBy } from '#shared/kinds/index.ts'
import { identityOf } from '#shared/kube/index.ts'
import type { TitledChange } from './change.ts'

/** What to commit for a change, and what its managers do if it is applied instead. */
export async function checkManagers(
  api: ApiClient,
  { changes, related }: TitledChange,
  signal: AbortSignal,
): Promise<RolloutCommits & { readonly reverts: readonly string[] }> {
  const [managers, getSchema] = [new ManagerReader(api, signal), createSchemaLookup(api)]
  const anchor = [...changes.flatMap(({ before }) => before ?? []), ...related].find(managedBy)
  const commits: Commit[] = []
  const omitted: string[] = []
  const reverts = new Set<string>()
  for (const { before, after } of changes) {
    const [object, managed] = [before ?? after, before ?? anchor]
    const manager = managed ? await managers.find(managed) : null
    const schema = getMergeSchema(manager && before && (await getSchema(before)))
    const change = { before, after: before === null && after !== null ? toPortableManifest(after) : after }
    const commit = manager && createCommit(change, manager, schema)
    if (commit !== null) commits.push(commit)
    else if (object !== null) omitted.push(formatObjectName(object.kind, identityOf(object)))
    if (manager === null || before === null) continue
    const revert = predictRevert({ before, after, schema, fieldManager: appFieldManager }, manager)
    if (revert !== null) reverts.add(`${before.kind}: ${describeRevert(revert, manager)}`)
  }
  return { commits: mergeCommits(commits), omitted, reverts: [...reverts] }
}
