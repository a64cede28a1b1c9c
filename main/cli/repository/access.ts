/** Reads what a cluster or snapshot knows about how a repository is deployed. */

import { listObjectPages } from '#main/cluster/api/index.ts'
import type { ClusterAccess, NotChecked } from '#main/offline/repository/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import { deliveryGroups, type FluxReference } from '#shared/kinds/index.ts'
import { apiVersionOf, type KubeObject, type ResourceInfo, toRef } from '#shared/kube/index.ts'
import { defaultNamespace } from '../namespace.ts'
import type { OpenedSource } from '../session.ts'

export interface SourceAccess extends ClusterAccess {
  /** Not empty if deliveries that could change the files were not listed. */
  readonly notChecked: readonly NotChecked[]
}

const listedKinds = [
  ...Object.entries(deliveryGroups).map(([kind, group]) => `${group}/${kind}`),
  'source.toolkit.fluxcd.io/GitRepository',
  'source.toolkit.fluxcd.io/OCIRepository',
  'source.extensions.fluxcd.io/ArtifactGenerator',
]

export const isPartialSnapshot = ({ engine, entry }: OpenedSource): boolean =>
  entry.origin === 'snapshot' && !engine.snapshots.isComplete(entry.id)

/** @throws AppError if a list fails for a reason other than permissions */
export async function readAccess(source: OpenedSource): Promise<SourceAccess> {
  const { resources, failures } = source.api.discovery.get()
  let isIncomplete = failures.some(({ groupVersion }) =>
    listedKinds.some(key => key.split('/')[0] === groupVersion.split('/')[0]),
  )
  const orIfForbidden = (fallback: () => Promise<readonly KubeObject[]>) => (error: unknown) => {
    if (!isAppError(error) || error.body.kind !== 'denied') throw error
    isIncomplete = true
    return fallback()
  }
  const lists = resources
    .filter(({ group, kind, preferred }) => preferred && listedKinds.includes(`${group}/${kind}`))
    .map(info =>
      listAll(source, info, '')
        .catch(orIfForbidden(() => listAll(source, info, defaultNamespace(source, ''))))
        .catch(orIfForbidden(async () => [])),
    )
  const objects = (await Promise.all(lists)).flat()
  const reads = new Map<string, ReturnType<ClusterAccess['get']>>()
  const read = async (reference: FluxReference): ReturnType<ClusterAccess['get']> => {
    const info = resources.find(
      ({ group, kind }) => kind === reference.kind && /^$|\.fluxcd\.io$|^argoproj\.io$/.test(group),
    )
    const found = info === undefined ? 'unknown' : await readObject(source, info, reference)
    // A project is in Argo CD's namespace, which need not be that of its Applications.
    if (found === 'absent' && reference.kind === 'AppProject') return 'unknown'
    // Files rarely include the objects that were created when the cluster was set up.
    return found === 'absent' && source.entry.origin === 'snapshot' ? 'unknown' : found
  }
  return {
    objects,
    notChecked: isIncomplete
      ? [
          {
            code: 'unknownValue',
            object: { apiVersion: '', kind: 'Context', namespace: '', name: source.entry.name },
            position: undefined,
            reason:
              'Could not list all Flux and Argo CD objects, so their patches, variables and pruning are unknown.',
          },
        ]
      : [],
    get: ({ kind, namespace, name }) =>
      getOrCreate(reads, `${kind}/${namespace}/${name}`, () => read({ kind, namespace, name })),
  }
}

export async function listAll(
  { api, signal }: OpenedSource,
  info: ResourceInfo,
  namespace: string,
): Promise<readonly KubeObject[]> {
  const objects: KubeObject[] = []
  for await (const { items } of listObjectPages(api, info, { namespace, limit: 500, signal }))
    objects.push(...items.map(item => ({ ...item, apiVersion: apiVersionOf(info), kind: info.kind })))
  return objects
}

export async function readObject(
  source: OpenedSource,
  info: ResourceInfo,
  { namespace, name }: Omit<FluxReference, 'kind'>,
): ReturnType<ClusterAccess['get']> {
  try {
    return await source.api.get(toRef(info, info.namespaced ? namespace : '', name), source.signal)
  } catch (error) {
    if (!isAppError(error) || isCanceled(error)) throw error
    return error.body.kind === 'gone' && !isPartialSnapshot(source) ? 'absent' : 'unknown'
  }
}
