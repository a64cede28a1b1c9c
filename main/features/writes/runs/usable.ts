import type { ApiClient } from '#main/cluster/api/index.ts'
import { orAborted } from '#main/cluster/session/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { isMapping, type KubeObject } from '#shared/kube/index.ts'
import { bodyOf, placeOfRequest } from '../plan/place.ts'
import type { PlannedRequest } from '../types.ts'

const lookMillis = 300
/** This normally takes seconds, but a CRD with `NamesAccepted: False` never becomes ready. */
const mostMillis = 60_000

/**
 * Waits until a written CRD is served or a Namespace is active.
 * @throws AppError `NotReady` on timeout, or `cancelled`
 */
export async function untilUsable(
  api: ApiClient,
  request: PlannedRequest,
  signal: AbortSignal,
  held: (note: string) => void,
  clock: Clock,
): Promise<void> {
  const { ref, kind, method } = request
  const place = placeOfRequest(request)
  if (ref === null || method === 'DELETE' || place?.subresource !== '') return
  if (kind !== 'CustomResourceDefinition' && kind !== 'Namespace') return
  const began = clock.elapsed()
  for (;;) {
    const why =
      kind === 'Namespace'
        ? whyNotActive(await api.get(ref, signal))
        : await whyNotServed(api, request, signal)
    if (why === null) return
    held(why)
    if (clock.elapsed() - began > mostMillis) throw notReady(why)
    await pause(clock, lookMillis, signal)
  }
}

function whyNotActive({ status, metadata }: KubeObject): string | null {
  const phase = isMapping(status) ? status.phase : undefined
  return phase === undefined || phase === 'Active'
    ? null
    : `Waiting for namespace ${metadata.name} to become Active (currently ${String(phase)}).`
}

async function whyNotServed(
  api: ApiClient,
  request: PlannedRequest,
  signal: AbortSignal,
): Promise<string | null> {
  if (request.ref === null) return null
  const { status, metadata } = await api.get(request.ref, signal)
  const conditions =
    isMapping(status) && Array.isArray(status.conditions) ? (status.conditions as unknown[]) : []
  const established = conditions.find(each => isMapping(each) && each.type === 'Established')
  if (!isMapping(established) || established.status !== 'True')
    return `Waiting for CRD ${metadata.name} to be established.`
  const group = groupOf(request)
  if (
    group === null ||
    api.discovery.get().resources.some(info => info.group === group.group && info.resource === group.plural)
  )
    return null
  await api.refreshDiscovery()
  return api.discovery
    .get()
    .resources.some(info => info.group === group.group && info.resource === group.plural)
    ? null
    : `Waiting for the API server to serve ${metadata.name}.`
}

function groupOf(request: PlannedRequest): { readonly group: string; readonly plural: string } | null {
  const spec = bodyOf(request)?.spec
  if (!isMapping(spec) || !isMapping(spec.names)) return null
  return { group: String(spec.group), plural: String(spec.names.plural) }
}

function notReady(why: string): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'NotReady',
    message: `Timed out after 1 minute. ${why}`,
  })
}

/** @throws AppError `cancelled` */
export async function pause(clock: Clock, millis: number, signal: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  const timer = clock.after(millis, resolve)
  try {
    await orAborted(promise, signal)
  } catch {
    throw new AppError({ kind: 'cancelled', message: 'The operation was canceled.' })
  } finally {
    timer.cancel()
  }
}
