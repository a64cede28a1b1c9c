import type { AdmissionQuery, CompareParams, ExplorerParams } from '#renderer/routing/index.ts'
import type { LogTarget } from '#shared/ipc/index.ts'
import type { ContextId, Resource, ResourceInfo } from '#shared/kube/index.ts'

export function findKind(kinds: readonly ResourceInfo[], resource: Resource): ResourceInfo | undefined {
  return kinds.find(kind => kind.group === resource.group && kind.resource === resource.resource)
}

/** The kind's API group if another group has a kind with the same name. Otherwise empty. */
export function getGroupIfAmbiguous(
  kinds: readonly ResourceInfo[],
  kind: Pick<ResourceInfo, 'group' | 'kind'> | undefined,
): string {
  return kind && kinds.some(other => other.kind === kind.kind && other.group !== kind.group) ? kind.group : ''
}

export function joinParts(...parts: readonly string[]): string {
  return parts.filter(part => part !== '').join(' · ')
}

/** The name of the traced object, or else its resource. */
export function getTraceDetail({ resource, subresource, name }: AdmissionQuery): string {
  if (name !== '') return name
  return resource === null ? '' : [resource.resource, subresource].filter(part => part !== '').join('/')
}

export function getCompareDetail({ tab, before, kind, path }: CompareParams): string {
  if (tab === 'objects') return before.ref?.name ?? ''
  return (tab === 'kind' ? kind : path).split('/').at(-1) ?? ''
}

/** Returns the selected kind, or the shortened operation, such as `GET pods/{name}`. */
export function getExplorerDetail({ tab, kind, operation }: ExplorerParams): string {
  return tab === 'schema'
    ? (kind.split('/').at(-1) ?? '')
    : operation.replace(/ .*\/(?=[^{])/, ' ').slice(0, 40)
}

/** Returns the object's name or the label selector. */
export function getLogTitle(target: LogTarget): string {
  return target.type === 'object' ? target.ref.name : target.labelSelector || 'All Pods'
}

/** Used until discovery has loaded: `pods` becomes `Pods`. */
export function getFallbackTitle(resource: string): string {
  return resource.slice(0, 1).toUpperCase() + resource.slice(1)
}

/** Summarizes a list's namespaces and contexts. `merged` holds the contexts shown besides the tab's own. */
export function getListDetail({
  namespaces,
  merged,
}: {
  readonly namespaces: readonly string[]
  readonly merged: readonly ContextId[]
}): string {
  const [first = ''] = namespaces
  const namespaceLabel = namespaces.length > 1 ? `${namespaces.length} namespaces` : first
  const contextLabel = merged.length > 0 ? `${merged.length + 1} contexts` : ''
  return [namespaceLabel, contextLabel].filter(part => part !== '').join(', ')
}
