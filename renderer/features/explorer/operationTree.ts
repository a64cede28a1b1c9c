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

interface Branch {
  readonly id: string
  readonly title: string
  readonly detail: string
  readonly branches: Map<string, Branch>
  readonly operations: ApiOperationSummary[]
}

/** Groups operations by API version and then by resource. Non-resource endpoints come first. */
export function operationRows(
  operations: readonly ApiOperationSummary[],
  expanded: ReadonlySet<string>,
): readonly OperationNode[] {
  const root = createBranch('', '', '')
  for (const operation of operations) {
    const heading = getGroupHeading(operation)
    const group = getOrCreateChild(root, heading.title, heading.title, heading.detail)
    const resource =
      operation.resource === ''
        ? group
        : getOrCreateChild(group, `${heading.title} ${operation.resource}`, operation.resource, '')
    const leaf =
      operation.subresource === ''
        ? resource
        : getOrCreateChild(
            resource,
            `${resource.id}/${operation.subresource}`,
            `${operation.resource}/${operation.subresource}`,
            '',
          )
    leaf.operations.push(operation)
  }
  return [...root.branches.values()].sort(byTitle).flatMap(node => flattenBranch(node, 1, expanded))
}

const serverTitle = 'Server'

/** Non-resource endpoints, such as health and discovery, are grouped under "Server". */
function getGroupHeading({ group, version, resource }: ApiOperationSummary): {
  title: string
  detail: string
} {
  if (version === '' || resource === '') return { title: serverTitle, detail: 'health, discovery' }
  return { title: group === '' ? `core/${version}` : `${group}/${version}`, detail: '' }
}

function createBranch(id: string, title: string, detail: string): Branch {
  return { id, title, detail, branches: new Map(), operations: [] }
}

function getOrCreateChild(parent: Branch, id: string, title: string, detail: string): Branch {
  const existing = parent.branches.get(id)
  if (existing !== undefined) return existing
  const child = createBranch(id, title, detail)
  parent.branches.set(id, child)
  return child
}

function byTitle(a: Branch, b: Branch): number {
  const rank = ({ title }: Branch): number => (title === serverTitle ? 0 : title.startsWith('core/') ? 1 : 2)
  return rank(a) - rank(b) || (a.title < b.title ? -1 : 1)
}

function flattenBranch(node: Branch, level: number, expanded: ReadonlySet<string>): readonly OperationNode[] {
  const isExpanded = expanded.has(node.id)
  const { id, title, detail } = node
  const head: OperationNode = {
    type: 'group',
    id,
    level,
    title,
    detail,
    count: countOperations(node),
    isExpanded,
  }
  if (!isExpanded) return [head]
  return [
    head,
    ...node.operations.map(
      (operation): OperationNode => ({ type: 'operation', id: operation.id, level: level + 1, operation }),
    ),
    ...[...node.branches.values()]
      .sort((a, b) => (a.title < b.title ? -1 : 1))
      .flatMap(child => flattenBranch(child, level + 1, expanded)),
  ]
}

function countOperations(node: Branch): number {
  return [...node.branches.values()].reduce(
    (sum, child) => sum + countOperations(child),
    node.operations.length,
  )
}

/** Returns the IDs of an operation's ancestor branches. */
export function getAncestorIds(operation: ApiOperationSummary): readonly string[] {
  const { title } = getGroupHeading(operation)
  if (operation.resource === '') return [title]
  const resource = `${title} ${operation.resource}`
  return operation.subresource === ''
    ? [title, resource]
    : [title, resource, `${resource}/${operation.subresource}`]
}

/** Returns the operations whose method, path, kind, action or API version contain every search term. */
export function matchingOperations(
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
export function actionText({ action, method, path, subresource }: ApiOperationSummary): string {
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
