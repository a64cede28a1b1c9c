import type { AppErrorBody } from '#shared/errors/index.ts'
import type { SessionState } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'

/** Returns why a snapshot's list of this resource may lack objects. */
export function getSnapshotGap(
  session: { readonly state: { get(): SessionState } },
  { group, resource }: Pick<ResourceInfo, 'group' | 'resource'>,
): AppErrorBody | undefined {
  const { snapshotError, partialLists } = session.state.get()
  return snapshotError ?? partialLists?.[`${group}/${resource}`] ?? partialLists?.['*']
}
