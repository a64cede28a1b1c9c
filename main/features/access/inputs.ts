import type { SnapshotChecks, Sources, ViewDependencies } from '#main/cluster/live/index.ts'
import { CachingJobWorker } from '#main/platform/workers/cachingJobWorker.ts'
import { workerUrl } from '#main/platform/workers/spawn.ts'
import {
  getListError,
  itemsOf,
  type KubeObject,
  type SourceLoadState,
  toStrictLoadState,
} from '#shared/kube/index.ts'
import { AccessModel } from '#shared/rbac/model.ts'
import { rbacLabel } from '#shared/rbac/subjects.ts'

export type AccessDependencies = ViewDependencies & SnapshotChecks

export interface Rbac {
  readonly loadStates: readonly SourceLoadState[]
  /** The same array instance until a role or binding changes. */
  readonly objects: readonly KubeObject[]
  readonly model: AccessModel
  /** Roles and bindings that could not be fully evaluated. */
  readonly gaps: readonly string[]
}

export const rbacGroup = 'rbac.authorization.k8s.io'
export const rbacKinds = ['ClusterRole', 'ClusterRoleBinding', 'Role', 'RoleBinding']

export const createAccessWorker = <Job, Result>(): CachingJobWorker<Job, Result> =>
  new CachingJobWorker({
    url: workerUrl(import.meta.url, 'access-worker'),
    memoryMb: 1024,
    timeoutMs: 60_000,
  })

export function malformedMessages({ malformed }: AccessModel): readonly string[] {
  return malformed.map(({ ref, field }) => `${rbacLabel(ref)}: ${field} is malformed.`)
}

/** Reads roles and bindings, and rebuilds the model only when one of them has changed. */
export class RbacReader {
  #items: readonly KubeObject[] = []
  #cache: Pick<Rbac, 'objects' | 'model'> = { objects: [], model: new AccessModel([]) }

  /** @param namespace the namespace whose roles and bindings are needed: empty for all, `*` for none */
  read(sources: Sources, namespace = ''): Rbac {
    const lists = rbacKinds.map(kind => {
      const all = sources.readKind(rbacGroup, kind, { allowPartial: true })
      if (getListError(all) === null || kind.startsWith('Cluster') || namespace === '')
        return { kind, list: all, isNeeded: true }
      return namespace === '*'
        ? { kind, list: all, isNeeded: false }
        : { kind, list: sources.readKind(rbacGroup, kind, { namespace }), isNeeded: true }
    })
    const items = lists.flatMap(({ list }) => itemsOf(list))
    if (items.length !== this.#items.length || items.some((item, index) => item !== this.#items[index])) {
      const objects = lists.flatMap(({ kind, list }) => itemsOf(list).map(item => ({ ...item, kind })))
      this.#items = items
      this.#cache = { objects, model: new AccessModel(objects) }
    }
    const loadStates = lists.flatMap(({ kind, list, isNeeded }) =>
      isNeeded ? toStrictLoadState(kind, list) : [],
    )
    const { model } = this.#cache
    const hasAllRoles = loadStates.some(({ kind, state }) => kind === 'ClusterRole' && state === 'live')
    const missingRoles = hasAllRoles ? [...model.absentDefaultRoles] : []
    const gaps = [
      ...malformedMessages(model),
      ...missingRoles.map(
        name => `The default ClusterRole ${name} is bound but not included, so its rules are unknown.`,
      ),
    ]
    return { loadStates, gaps, ...this.#cache }
  }
}
