import type { ApiOperationSummary } from '#shared/ipc/index.ts'
import { splitFilterTerms } from '#shared/text/index.ts'

export const maxSearchResults = 300

export type OperationNode =
  | {
      readonly type: 'group'
      readonly id: string
      readonly level: number
      readonly title: string
      readonly detail: string
      readonly count: number
      readonly isExpanded: boolean
    }
  | {
      readonly type: 'operation'
      readonly id: string
      readonly level: number
      readonly operation: ApiOperationSummary
    }

/** Groups operations by API version and then by resource. Non-resource endpoints come first. */
export function buildOperationRows(
  operations: readonly ApiOperationSummary[],
  expanded: ReadonlySet<string>,
): readonly OperationNode[] {
  const toRows = (items: readonly ApiOperationSummary[], depth: number): readonly OperationNode[] => {
    const level = depth + 1
    const groups = Map.groupBy(items, operation => getAncestorIds(operation)[depth] ?? '')
    const rank = (id: string) => (id === '' || id === serverGroupId ? 0 : id.startsWith('core/') ? 1 : 2)
    return [...groups]
      .sort(([a], [b]) => rank(a) - rank(b) || (a < b ? -1 : 1))
      .flatMap(([id, members]): readonly OperationNode[] => {
        if (id === '')
          return members.map(operation => ({ type: 'operation', id: operation.id, level, operation }))
        const title = id.slice(id.indexOf(' ') + 1)
        const detail = id === serverGroupId ? 'health, discovery' : ''
        const isExpanded = expanded.has(id)
        const children = isExpanded ? toRows(members, level) : []
        return [{ type: 'group', id, level, title, detail, count: members.length, isExpanded }, ...children]
      })
  }
  return toRows(operations, 0)
}

/** The ID and title of the group of non-resource endpoints, such as health and discovery. */
const serverGroupId = 'Server'

/** Returns the IDs of the groups that contain an operation, such as `apps/v1` and `apps/v1 deployments`. */
export function getAncestorIds({ group, version, resource, subresource }: ApiOperationSummary): string[] {
  if (resource === '') return [serverGroupId]
  const apiVersion = version === '' ? serverGroupId : `${group || 'core'}/${version}`
  return [
    apiVersion,
    `${apiVersion} ${resource}`,
    ...(subresource === '' ? [] : [`${apiVersion} ${resource}/${subresource}`]),
  ]
}

/** Returns the operations whose method, path, kind, action or API version contain every search term. */
export function filterOperations(
  operations: readonly ApiOperationSummary[],
  filter: string,
): readonly ApiOperationSummary[] {
  const terms = splitFilterTerms(filter)
  return operations.filter(({ id, kind, action, group, version }) => {
    const text = `${id} ${kind} ${action} ${group}/${version}`.toLowerCase()
    return terms.every(term => text.includes(term))
  })
}

/** Returns a short label for an operation. */
export function getActionLabel({ action, method, path, subresource }: ApiOperationSummary): string {
  switch (action) {
    case 'watch':
      return 'watch (deprecated)'
    case 'deletecollection':
      return 'delete collection'
    case 'connect':
      return `${method.toLowerCase()} ${subresource}${path.endsWith('{path}') ? ' with path' : ''}`
    case 'read':
      return path
    default:
      return action
  }
}
