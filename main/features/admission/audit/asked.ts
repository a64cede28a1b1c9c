import type { ApiClient } from '#main/cluster/api/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import { gapOf, isMapping, type Known, type KubeObject } from '#shared/kube/index.ts'
import { isEngineObject } from '#shared/policy/audit/engines.ts'

/** Error `reason` for a requested policy or namespace that does not exist. */
export const notThere = 'NotThere'

/** The audit request and the existing policies to validate it against. */
export interface Asked {
  /** Policy names, or null for all policies. */
  readonly policies: readonly string[] | null
  /** Null if the audit has no draft. */
  readonly draft: readonly KubeObject[] | null
  readonly known: readonly Known[]
  /** The names of engine policies and constraints. */
  readonly engineNames?: readonly string[]
}

/**
 * Returns an error if a requested policy does not exist or the draft has nothing to evaluate. Skips
 * validation while a policy list is incomplete, since a missing policy could make the request valid.
 */
export function refusalOf({ policies, draft, known, engineNames = [] }: Asked): AppErrorBody | null {
  if (known.some(each => each.state === 'loading' || gapOf(each) !== null)) return null
  const there = [...known.flatMap(each => (each.state === 'known' ? each.items : [])), ...(draft ?? [])]
  const names = new Set([...there.filter(isPolicy).map(({ metadata }) => metadata.name), ...engineNames])
  const missing = (policies ?? []).filter(name => !names.has(name))
  if (missing.length > 0) return refusal(`Policy not found: ${quoted(missing)}. Check the spelling.`)
  if (
    draft === null ||
    draft.some(object => isTried(object) || isEngineObject(object) || isParameter(object, there))
  )
    return null
  return {
    kind: 'invalid',
    message: 'The draft contains no policy, binding, parameter, namespace or webhook configuration.',
  }
}

/**
 * Returns the namespaces that do not exist. Unreadable namespaces are assumed to exist.
 * @throws AppError `cancelled`
 */
export async function missingNamespaces(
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
  const found = await Promise.all(namespaces.map(async name => ((await isMissing(name)) ? [name] : [])))
  return found.flat()
}

/** @throws AppError if `missing` is not empty */
export function refuseNamespaces(missing: readonly string[]): void {
  if (missing.length > 0)
    throw new AppError(refusal(`Namespace not found: ${quoted(missing)}. Check the spelling.`))
}

function refusal(message: string): AppErrorBody {
  return { kind: 'gone', reason: notThere, message }
}

function quoted(names: readonly string[]): string {
  return names.map(name => `“${name}”`).join(', ')
}

function isPolicy({ kind }: KubeObject): boolean {
  return kind === 'ValidatingAdmissionPolicy' || kind === 'MutatingAdmissionPolicy'
}

/** Namespaces count because selectors match on their labels. */
function isTried({ kind, apiVersion }: KubeObject): boolean {
  return (
    /^(?:Validating|Mutating)(?:AdmissionPolicy(?:Binding)?|WebhookConfiguration)$/.test(kind) ||
    (kind === 'Namespace' && apiVersion === 'v1')
  )
}

function isParameter({ apiVersion, kind }: KubeObject, there: readonly KubeObject[]): boolean {
  return there.filter(isPolicy).some(({ spec }) => {
    const wanted = isMapping(spec) ? spec.paramKind : undefined
    return isMapping(wanted) && wanted.apiVersion === apiVersion && wanted.kind === kind
  })
}
