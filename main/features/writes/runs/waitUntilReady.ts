import type { ApiClient } from '#main/cluster/api/index.ts'
import { type Clock, pause } from '#shared/async/index.ts'
import { appError } from '#shared/errors/index.ts'
import { constraintGroup } from '#shared/kinds/index.ts'
import { fieldsOf, hasCondition, isMapping, type KubeObject } from '#shared/kube/index.ts'
import { parseRequestBody, parseRequestPath } from '../plan/request.ts'
import type { PlannedRequest } from '../types.ts'

const pollIntervalMs = 300
/** Readiness normally takes seconds, but a CRD with `NamesAccepted: False` never becomes ready. */
const timeoutMs = 60_000

/**
 * Waits until a written CRD or ConstraintTemplate is served, or a Namespace is active.
 * @throws AppError `NotReady` on timeout, or `cancelled`
 */
export async function waitUntilReady(
  api: ApiClient,
  request: PlannedRequest,
  signal: AbortSignal,
  onWaiting: (note: string) => void,
  clock: Clock,
): Promise<void> {
  const { ref, kind, method } = request
  const target = parseRequestPath(request)
  if (ref === null || method === 'DELETE' || target?.subresource !== '') return
  if (!['CustomResourceDefinition', 'ConstraintTemplate', 'Namespace'].includes(kind)) return
  const startedAt = clock.elapsed()
  for (;;) {
    const object = await api.get(ref, signal)
    const reason =
      kind === 'Namespace' ? getNamespaceWaitReason(object) : await getCrdWaitReason(api, object, request)
    if (reason === null) return
    onWaiting(reason)
    const message = `Timed out after 1 minute. ${reason}`
    if (clock.elapsed() - startedAt > timeoutMs) throw appError('invalid', message, 'NotReady')
    await pause(clock, pollIntervalMs, signal)
    if (signal.aborted) throw appError('cancelled', 'The operation was canceled.')
  }
}

function getNamespaceWaitReason({ status, metadata }: KubeObject): string | null {
  const phase = isMapping(status) ? status.phase : undefined
  return phase === undefined || phase === 'Active'
    ? null
    : `Waiting for namespace ${metadata.name} to become Active (currently ${String(phase)}).`
}

async function getCrdWaitReason(api: ApiClient, crd: KubeObject, request: PlannedRequest) {
  const isTemplate = request.kind === 'ConstraintTemplate'
  if (!isTemplate && !hasCondition(crd, 'Established'))
    return `Waiting for CRD ${crd.metadata.name} to be established.`
  const { group, names } = isTemplate
    ? { group: constraintGroup, names: { plural: crd.metadata.name } }
    : fieldsOf(parseRequestBody(request)?.spec)
  if (!isMapping(names)) return null
  const isServed = (): boolean =>
    api.discovery.get().resources.some(info => info.group === group && info.resource === names.plural)
  if (!isServed()) await api.refreshDiscovery()
  return isServed() ? null : `Waiting for the API server to serve ${crd.metadata.name}.`
}
