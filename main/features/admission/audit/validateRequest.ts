import type { ApiClient } from '#main/cluster/api/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import {
  getListError,
  isMapping,
  itemsOf,
  type KubeObject,
  type ObjectListState,
} from '#shared/kube/index.ts'
import { isEngineObject } from '#shared/policy/audit/engines.ts'
import { getSides, withoutKind } from '#shared/policy/audit/policyComparison.ts'
import { isAdmissionKind, policyKinds } from '../policies.ts'

/** Error `reason` for a requested policy or namespace that does not exist. */
export const notFoundReason = 'AuditTargetNotFound'

/** The audit request and the existing policies to validate it against. */
export interface AuditSelection {
  /** Policy names, or null for all policies. */
  readonly policies: readonly string[] | null
  /** Manifests to audit as if they were applied, or null. */
  readonly draft: readonly KubeObject[] | null
  readonly isComparing?: boolean
  readonly policyLists: readonly ObjectListState[]
  /** The names of Kyverno policies and Gatekeeper constraints. */
  readonly enginePolicyNames?: readonly string[]
}

/**
 * Returns an error if a requested policy does not exist or the draft has nothing to evaluate. Skips
 * validation while a policy list is incomplete, since a missing policy could make the request valid.
 */
export function validateSelection(selection: AuditSelection): AppErrorBody | null {
  const { policies, draft, isComparing, policyLists, enginePolicyNames = [] } = selection
  if (isComparing && getSides(policies, draft).length !== 2)
    return notFoundError('A comparison needs two policies, or one policy and a draft that contains a policy.')
  if (policyLists.some(list => list.state === 'loading' || getListError(list) !== null)) return null
  const objects = [...policyLists.flatMap(itemsOf), ...(draft ?? [])]
  const names = new Set([
    ...objects.filter(({ kind }) => policyKinds.includes(kind)).map(({ metadata }) => metadata.name),
    ...enginePolicyNames,
  ])
  const missing = (policies ?? []).filter(name => !names.has(isComparing ? withoutKind(name) : name))
  if (missing.length > 0)
    return notFoundError(`Policy not found: ${quoteNames(missing)}. Check the spelling.`)
  const isRelevant = (object: KubeObject): boolean =>
    affectsAdmission(object) || isEngineObject(object) || isParameter(object, objects)
  if (draft === null || draft.some(isRelevant)) return null
  const message = 'The draft contains no policy, binding, parameter, namespace or webhook configuration.'
  return { kind: 'invalid', message }
}

/**
 * Returns the namespaces that do not exist. Unreadable namespaces are assumed to exist.
 * @throws AppError `cancelled`
 */
export async function findMissingNamespaces(
  api: ApiClient,
  namespaces: readonly string[],
  signal: AbortSignal,
): Promise<readonly string[]> {
  const resource = api.findKind('', 'Namespace')
  if (resource === null) return []
  const isMissing = async (name: string): Promise<boolean> => {
    try {
      await api.get({ resource, namespace: '', name }, signal)
      return false
    } catch (error) {
      if (!isAppError(error) || error.body.kind === 'cancelled') throw error
      return error.body.kind === 'gone'
    }
  }
  const missing = await Promise.all(namespaces.map(async name => ((await isMissing(name)) ? [name] : [])))
  return missing.flat()
}

/** @throws AppError if `missing` is not empty */
export function throwIfNamespacesMissing(missing: readonly string[]): void {
  if (missing.length > 0)
    throw new AppError(notFoundError(`Namespace not found: ${quoteNames(missing)}. Check the spelling.`))
}

function notFoundError(message: string): AppErrorBody {
  return { kind: 'gone', reason: notFoundReason, message }
}

function quoteNames(names: readonly string[]): string {
  return names.map(name => `“${name}”`).join(', ')
}

/** Namespaces count because selectors match on their labels. */
function affectsAdmission({ kind, apiVersion }: KubeObject): boolean {
  return isAdmissionKind(kind) || (kind === 'Namespace' && apiVersion === 'v1')
}

function isParameter({ apiVersion, kind }: KubeObject, objects: readonly KubeObject[]): boolean {
  return objects
    .filter(({ kind }) => policyKinds.includes(kind))
    .some(({ spec }) => {
      const paramKind = isMapping(spec) ? spec.paramKind : undefined
      return isMapping(paramKind) && paramKind.apiVersion === apiVersion && paramKind.kind === kind
    })
}
