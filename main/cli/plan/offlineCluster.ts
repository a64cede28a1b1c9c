/** Serves the base of a pull request as the cluster, together with the user's snapshot. */

import { join } from 'node:path'
import { keyOf } from '#main/offline/repository/index.ts'
import { withTempFolder, writeTempFile } from '#main/platform/files/tempFolder.ts'
import { isAppError, notInSnapshotReason } from '#shared/errors/index.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { listAll } from '../repository/access.ts'
import { type OpenedSource, openSource, type SourceOptions } from '../session.ts'
import { listAssumedObjects, withRunningPods } from './assumedObjects.ts'
import type { Commit } from './commit.ts'
import type { ChangeOptions } from './forecast.ts'

interface OfflineInput extends Pick<OpenedSource, 'engine' | 'signal'> {
  readonly snapshot: OpenedSource | null
}

export async function withOfflineCluster<T>(
  { engine, signal, snapshot }: OfflineInput,
  { before, after, changes }: Commit,
  options: SourceOptions & Pick<ChangeOptions, 'delete' | 'drain'>,
  run: (source: OpenedSource, assumed: readonly KubeObject[]) => Promise<T>,
): Promise<T> {
  const hasWrites =
    changes.changed.length + changes.deleted.length > 0 || (options.delete ?? options.drain) !== undefined
  const rendered = hasWrites
    ? before.objects.map(({ object }) => object).filter(({ metadata }) => metadata.name)
    : []
  if (
    snapshot !== null &&
    (!hasWrites || snapshot.api.session.state.get().snapshotError || (await isTakenFromCluster(snapshot)))
  )
    return run(snapshot, [])
  const defined = new Set(
    [...before.objects, ...after.objects]
      .filter(({ isImplicit }) => !isImplicit)
      .map(({ object }) => keyOf(object)),
  )
  // The snapshot can be a folder of the changed checkout, so the base decides for the objects that both have.
  const others =
    snapshot === null ? [] : (await listEverything(snapshot)).filter(object => !defined.has(keyOf(object)))
  const known = [...new Map([...rendered, ...others].map(object => [keyOf(object), object])).values()]
  const assumed = listAssumedObjects(known, defined.union(new Set(others.map(keyOf))))
  return withTempFolder(async folder => {
    const file = join(folder, 'base.json')
    writeTempFile(
      file,
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...withRunningPods(known), ...assumed] }),
    )
    const assumeComplete = snapshot === null || options.assumeComplete === true
    const source = await openSource(
      engine,
      { ...options, snapshot: [file], cluster: undefined, assumeComplete },
      signal,
    )
    return run(source, assumed).finally(() => engine.contexts.close(source.entry.id))
  })
}

/** Such a snapshot already shows what is deployed. */
function isTakenFromCluster(snapshot: OpenedSource): Promise<boolean> {
  return listEverything(snapshot, 'pods').then(pods => pods.some(({ status }) => status !== undefined))
}

/** A namespace that the snapshot only infers does not count. */
async function listEverything(snapshot: OpenedSource, only?: string): Promise<readonly KubeObject[]> {
  const resources = snapshot.api.discovery
    .get()
    .resources.filter(
      ({ resource, preferred, verbs }) =>
        preferred && verbs.includes('list') && resource !== 'events' && resource === (only ?? resource),
    )
  const lists = await Promise.all(
    resources.map(info =>
      listAll(snapshot, info, '').catch((error: unknown) => {
        if (isAppError(error) && error.body.reason === notInSnapshotReason) return []
        throw error
      }),
    ),
  )
  return lists.flat().filter(object => textAt(object, 'status', 'phase') !== notInSnapshotReason)
}
