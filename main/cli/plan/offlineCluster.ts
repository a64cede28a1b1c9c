/** Serves the base of a pull request as the cluster, together with the user's snapshot. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { keyOf } from '#main/offline/repository/index.ts'
import { withTempFolder } from '#main/platform/files/tempFolder.ts'
import { isAppError, notInSnapshotReason } from '#shared/errors/index.ts'
import { type KubeObject, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { listAll } from '../repository/access.ts'
import { type OpenedSource, openSource, type SourceOptions } from '../session.ts'
import type { Commit } from './commit.ts'
import type { ChangeOptions } from './forecast.ts'

interface OfflineInput extends Pick<OpenedSource, 'engine' | 'signal'> {
  readonly snapshot: OpenedSource | null
}

const defaultNamespace: KubeObject = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } }

export async function withOfflineCluster<T>(
  { engine, signal, snapshot }: OfflineInput,
  { before, changes }: Commit,
  options: SourceOptions & Pick<ChangeOptions, 'delete' | 'drain'>,
  run: (source: OpenedSource) => Promise<T>,
): Promise<T> {
  const hasWrites =
    changes.changed.length + changes.deleted.length > 0 || (options.delete ?? options.drain) !== undefined
  const rendered = hasWrites
    ? before.objects.map(({ object }) => object).filter(({ metadata }) => metadata.name)
    : []
  const present = snapshot === null ? new Set() : await listKeys(snapshot, rendered)
  const objects = rendered.filter(object => !present.has(keyOf(object)))
  if (snapshot !== null && objects.length === 0) return run(snapshot)
  return withTempFolder(async folder => {
    const file = join(folder, 'base.json')
    // A snapshot needs at least one object.
    writeFileSync(
      file,
      JSON.stringify({
        apiVersion: 'v1',
        kind: 'List',
        items: objects.length > 0 ? objects : [defaultNamespace],
      }),
    )
    const assumeComplete = snapshot === null || options.assumeComplete === true
    const source = await openSource(
      engine,
      { ...options, snapshot: [...options.snapshot, file], assumeComplete },
      signal,
    )
    return run(source).finally(() => engine.contexts.close(source.entry.id))
  })
}

/** The snapshot's objects of the same kinds. A namespace that it only infers does not count. */
async function listKeys(
  snapshot: OpenedSource,
  objects: readonly KubeObject[],
): Promise<ReadonlySet<string>> {
  const kinds = new Set(objects.map(({ apiVersion, kind }) => `${parseApiVersion(apiVersion).group}/${kind}`))
  const resources = snapshot.api.discovery
    .get()
    .resources.filter(({ group, kind, preferred }) => preferred && kinds.has(`${group}/${kind}`))
  const lists = await Promise.all(
    resources.map(info =>
      listAll(snapshot, info, '').catch((error: unknown) => {
        if (isAppError(error) && error.body.reason === notInSnapshotReason) return []
        throw error
      }),
    ),
  )
  return new Set(
    lists
      .flat()
      .filter(object => textAt(object, 'status', 'phase') !== notInSnapshotReason)
      .map(keyOf),
  )
}
