import { type Application, applicationGroupId } from '#shared/kinds/index.ts'
import type { GraphResource } from './graphResource.ts'

export interface GroupIdentity {
  readonly id: string
  readonly title: string
  readonly application: Application | null
  readonly namespace: string
}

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
