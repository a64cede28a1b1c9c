import type { ApiClient } from '#main/cluster/api/index.ts'
import type { WatchTarget } from '#main/cluster/watch/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import type { JsonPath } from '#shared/printing/jsonPath.ts'
import { UsageError } from './exit.ts'
import type { GlobalOptions } from './flags.ts'
import type { Output } from './output.ts'

export interface GetOptions extends GlobalOptions {
  readonly namespace?: readonly string[]
  readonly allNamespaces?: boolean
  readonly context?: readonly string[]
  readonly snapshot?: readonly string[]
  readonly selector?: string
  readonly fieldSelector?: string
  readonly output: Output
  readonly headers: boolean
  readonly showLabels?: boolean
  readonly labelColumns?: readonly string[]
  readonly showKind?: boolean
  readonly showManagedFields?: boolean
  readonly sortBy?: JsonPath
  readonly ignoreNotFound?: boolean
  readonly watch?: boolean
  readonly watchOnly?: boolean
}

/** A resource type or category as the user wrote it, and the names to get. No names means all. */
export interface ResourceSelection {
  readonly type: string
  readonly names: readonly string[]
}

/** One collection or one object to read. */
export interface GetTarget extends WatchTarget {
  readonly entry: ContextEntry
  readonly api: ApiClient
  readonly resource: ResourceInfo
  readonly name: string | undefined
}

/**
 * Parses `TYPE[,TYPE...] [NAME...]` or `TYPE/NAME...`.
 * @throws UsageError
 */
export function parseSelections(args: readonly string[], command = 'get'): readonly ResourceSelection[] {
  if (args.some(arg => arg.includes('/'))) return args.map(arg => parseTypeAndName(arg, command))
  const [typeList = '', ...names] = args
  const types = [...new Set(typeList.split(','))].filter(type => type !== '')
  if (types.length === 0 || names.includes(''))
    throw new UsageError('Resource types and names cannot be empty.')
  return types.map(type => ({ type, names }))
}

function parseTypeAndName(arg: string, command: string): ResourceSelection {
  const [, type, name] = /^([^/,]+)\/([^/]+)$/.exec(arg) ?? []
  if (type !== undefined && name !== undefined) return { type, names: [name] }
  throw new UsageError(
    `Invalid argument "${arg}". Use either "${command} TYPE NAME..." or "${command} TYPE/NAME...".`,
  )
}

interface TargetSet extends Omit<GetTarget, 'namespace' | 'name'> {
  readonly namespaces: readonly string[]
  readonly allNamespaces: boolean | undefined
  readonly names: readonly string[]
}

/** Returns one target for each namespace and name. */
export function expandTargets(targetSet: TargetSet, verb: 'get' | 'check'): readonly GetTarget[] {
  const { namespaces, allNamespaces, names, ...target } = targetSet
  if (target.resource.namespaced && allNamespaces && names.length > 0)
    throw new UsageError(`Cannot ${verb} an object by name across all namespaces. Use -n instead of -A.`)
  return (target.resource.namespaced && !allNamespaces ? namespaces : ['']).flatMap(namespace =>
    (names.length === 0 ? [undefined] : names).map(name => ({ ...target, namespace, name })),
  )
}
