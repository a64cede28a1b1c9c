import type { ApiClient } from '#main/cluster/api/index.ts'
import { orAborted } from '#main/cluster/session/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { isMapping, type KubeObject } from '#shared/kube/index.ts'
import { parseRequestBody, parseRequestPath } from '../plan/request.ts'
import type { PlannedRequest } from '../types.ts'

const pollIntervalMs = 300
/** This normally takes seconds, but a CRD with `NamesAccepted: False` never becomes ready. */
const timeoutMs = 60_000

/**
 * Waits until a written CRD is served or a Namespace is active.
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
  if (kind !== 'CustomResourceDefinition' && kind !== 'Namespace') return
  const startedAt = clock.elapsed()
  for (;;) {
    const reason =
      kind === 'Namespace'
        ? getNamespaceWaitReason(await api.get(ref, signal))
        : await getCrdWaitReason(api, request, signal)
    if (reason === null) return
    onWaiting(reason)
    if (clock.elapsed() - startedAt > timeoutMs) throw notReadyError(reason)
    await pause(clock, pollIntervalMs, signal)
  }
}

function getNamespaceWaitReason({ status, metadata }: KubeObject): string | null {
  const phase = isMapping(status) ? status.phase : undefined
  return phase === undefined || phase === 'Active'
    ? null
    : `Waiting for namespace ${metadata.name} to become Active (currently ${String(phase)}).`
}

async function getCrdWaitReason(
  api: ApiClient,
  request: PlannedRequest,
  signal: AbortSignal,
): Promise<string | null> {
  if (request.ref === null) return null
  const { status, metadata } = await api.get(request.ref, signal)
  const conditions =
    isMapping(status) && Array.isArray(status.conditions) ? (status.conditions as unknown[]) : []
  const established = conditions.find(condition => isMapping(condition) && condition.type === 'Established')
  if (!isMapping(established) || established.status !== 'True')
    return `Waiting for CRD ${metadata.name} to be established.`
  const crd = parseCrdNames(request)
  if (
    crd === null ||
    api.discovery.get().resources.some(info => info.group === crd.group && info.resource === crd.plural)
  )
    return null
  await api.refreshDiscovery()
  return api.discovery.get().resources.some(info => info.group === crd.group && info.resource === crd.plural)
    ? null
    : `Waiting for the API server to serve ${metadata.name}.`
}

function parseCrdNames(request: PlannedRequest): { readonly group: string; readonly plural: string } | null {
  const spec = parseRequestBody(request)?.spec
  if (!isMapping(spec) || !isMapping(spec.names)) return null
  return { group: String(spec.group), plural: String(spec.names.plural) }
}

function notReadyError(reason: string): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'NotReady',
    message: `Timed out after 1 minute. ${reason}`,
  })
}

/** @throws AppError `cancelled` */
export async function pause(clock: Clock, delayMs: number, signal: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  const timer = clock.after(delayMs, resolve)
  try {
    await orAborted(promise, signal)
  } catch {
    throw new AppError({ kind: 'cancelled', message: 'The operation was canceled.' })
  } finally {
    timer.cancel()
  }
}
