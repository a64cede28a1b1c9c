import { type Application, applicationGroupId } from '#shared/kinds/index.ts'
import type { GraphResource } from './graphResource.ts'

export interface GroupName {
  readonly id: string
  readonly title: string
  readonly application: Application | null
  readonly namespace: string
}

export interface Group extends GroupName {
  readonly members: Map<string, GraphResource>
}

/** The group of an application, or of the objects in a namespace that have none. */
export function createGroupName(application: Application | null, namespace: string): GroupName {
  return application === null
    ? { id: `ungrouped|${namespace}`, title: namespace || 'Cluster resources', application, namespace }
    : {
        id: applicationGroupId(application),
        title: application.name,
        application,
        namespace: application.namespace,
      }
}
