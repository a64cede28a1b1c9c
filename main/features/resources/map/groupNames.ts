import type { GraphResource } from '#main/cluster/model/index.ts'
import type { MapGroup } from '#shared/ipc/index.ts'
import { type Application, applicationGroupId } from '#shared/kinds/index.ts'

export type GroupIdentity = Pick<MapGroup, 'id' | 'title' | 'application' | 'namespace'>

export interface Group extends GroupIdentity {
  readonly members: Map<string, GraphResource>
}

/** Identifies an application's group on the resource map or, for null, a namespace's ungrouped objects. */
export function createGroupIdentity(application: Application | null, namespace: string): GroupIdentity {
  if (application === null)
    return { id: `ungrouped|${namespace}`, title: namespace || 'Cluster resources', application, namespace }
  const id = applicationGroupId(application)
  return { id, title: application.name, application, namespace: application.namespace }
}
