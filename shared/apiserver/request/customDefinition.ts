import type { GroupVersionResource } from '#shared/cel/kubernetes/index.ts'
import { identityOf, itemsOf, type KubeObject } from '#shared/kube/index.ts'
import type { World } from './types.ts'

export interface DefinitionFound {
  /** The CRD's name. */
  readonly name: string
  readonly definition: KubeObject | undefined
  /** True if the CRD definitely does not exist, which means that an aggregated API serves the resource. */
  readonly isAbsent: boolean
  /** Why the lookup was inconclusive. Empty otherwise. */
  readonly why: string
}

export function customDefinition(
  resource: Pick<GroupVersionResource, 'group' | 'resource'>,
  world: World,
): DefinitionFound {
  const name = `${resource.resource}.${resource.group}`
  const known = world.objects({
    group: 'apiextensions.k8s.io',
    version: 'v1',
    kind: 'CustomResourceDefinition',
    namespace: '',
    name,
  })
  const definition = itemsOf(known).find(item => identityOf(item).name === name)
  if (definition !== undefined) return { name, definition, isAbsent: false, why: '' }
  const isAbsent = known.state === 'known' && known.partial === undefined
  const what = known.state === 'loading' ? 'is still loading' : 'could not be loaded'
  const why = isAbsent ? '' : `CRD ${name} ${what}`
  return { name, definition, isAbsent, why }
}
