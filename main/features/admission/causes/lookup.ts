import { cutAtNextError } from '#shared/admission/trace/denialSummary.ts'
import type { Denial } from '#shared/admission/trace/denials.ts'
import type { CauseTarget, DenialCause } from '#shared/ipc/index.ts'
import { getListError, type ObjectListState, type ObjectRef } from '#shared/kube/index.ts'
import { explainForbidden } from '#shared/rbac/forbidden.ts'
import { truncate } from '#shared/text/index.ts'

const maxTargets = 20

/**
 * The result of a search for the cause in `lists`. An object is missing only if every list is complete.
 * @param description what was searched for, such as `ResourceQuota compute`
 */
export function toLookupResult(
  description: string,
  lists: readonly ObjectListState[],
  targets: readonly CauseTarget[],
): DenialCause {
  if (lists.some(({ state }) => state === 'loading')) return { state: 'loading', targets: [], note: '' }
  const listError = lists.map(getListError).find(error => error !== null)
  if (targets.length > 0) {
    const note =
      targets.length === 1 ? '' : `Ambiguous: the error fits ${targets.length} objects (${description}).`
    return {
      state: 'found',
      targets: targets.slice(0, maxTargets),
      note,
      ...(listError && { gap: listError.message }),
    }
  }
  if (listError?.kind === 'denied')
    return {
      state: 'unknown',
      targets,
      note: `Could not look up ${description}: the list is forbidden. ${explainForbidden(listError.message)}`,
    }
  if (listError)
    return { state: 'unknown', targets, note: `Could not look up ${description}: ${listError.message}` }
  if (lists.some(list => list.state === 'known' && list.staleSince !== null))
    return { state: 'unknown', targets, note: `Could not look up ${description}: the connection was lost.` }
  return { state: 'missing', targets, note: `${description} was not found in this context.` }
}

export function toObjectTarget(
  kind: string,
  ref: ObjectRef,
  detail: string,
): CauseTarget & { type: 'object' } {
  const { namespace, name } = ref
  const title = `${kind} ${namespace && `${namespace}/`}${name}`
  return { type: 'object', title, detail, ref, object: { kind, namespace, name, ref } }
}

/** The start of a denial's message, without the next error's prefix. */
export function getShortMessage({ message }: Denial): string {
  return truncate(cutAtNextError(message), 240)
}

export function joinDetails(...parts: readonly string[]): string {
  return parts.filter(part => part !== '').join(' · ')
}
