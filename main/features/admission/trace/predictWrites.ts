import type { ApiClient } from '#main/cluster/api/index.ts'
import { addDefaults } from '#main/features/writes/plan/localWrite.ts'
import type { Caveat, Rejection, SubmittedWrite, WritePrediction } from '#main/features/writes/types.ts'
import { flattenSteps } from '#shared/admission/trace/children.ts'
import { findUnmodeledKind } from '#shared/admission/trace/headline.ts'
import { isPermissionDenial } from '#shared/apiserver/plugins/permissionDenial.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { valueAt } from '#shared/diff/index.ts'
import { type AppError, isAppError } from '#shared/errors/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import { formatPath } from '#shared/kube/index.ts'
import { splitFieldPath } from '#shared/manifest/pathRange.ts'
import { readsRequester } from '#shared/policy/audit/requester.ts'
import type { TraceBatch } from './batch.ts'
import type { TraceService } from './handlers.ts'
import { buildCreateQuery } from './request.ts'
import { assumedAdmin } from './user.ts'

const adminCaveat: Caveat = {
  type: 'assumptions',
  text: 'Requests that the current user cannot make are assumed to come from a member of system:masters.',
}

/** Predicts what the API server would store for each write. Each write sees the objects of the earlier ones. */
export function predictWrites(
  traces: TraceService,
  api: ApiClient,
  writes: readonly SubmittedWrite[],
  signal: AbortSignal,
): Promise<readonly WritePrediction[]> {
  // After one timeout, the remaining writes are not traced.
  let outage: AppError | null = null
  const predict = async (batch: TraceBatch, write: SubmittedWrite): Promise<WritePrediction> => {
    if (write.isAdmitted || outage !== null) return acceptUntraced(batch, write, outage)
    try {
      return await traceWrite(batch, write)
    } catch (error) {
      if (!isAppError(error) || signal.aborted) throw error
      if (error.body.kind === 'unreachable') outage = error
      return acceptUntraced(batch, write, error)
    }
  }
  return traces.runBatch(api, signal, async batch => {
    const predictions: WritePrediction[] = []
    for (const write of writes) predictions.push(await predict(batch, write))
    return predictions
  })
}

function acceptUntraced(
  batch: TraceBatch,
  { before, after, title }: SubmittedWrite,
  error: AppError | null,
): WritePrediction {
  batch.add(after ?? undefined)
  if (error === null) return { type: 'accepted', change: { before, after }, caveats: [] }
  return {
    type: 'accepted',
    change: { before, after: after && addDefaults(after) },
    caveats: [createGap(title, error.message)],
  }
}

async function traceWrite(batch: TraceBatch, write: SubmittedWrite): Promise<WritePrediction> {
  const { ref, before, after } = write
  const object = after ?? before ?? {}
  const query: TraceQuery = {
    ...buildCreateQuery(ref, object),
    ...(before && { operation: after ? 'UPDATE' : 'DELETE', old: JSON.stringify(before) }),
    ...(before && after && { isPatch: true }),
  }
  const own = await batch.trace(query, object)
  const isForbidden = own.trace.steps.some(({ status }) => isPermissionDenial(status?.message ?? ''))
  const admin = { username: assumedAdmin.username, groups: [...assumedAdmin.groups] }
  const { trace } = isForbidden ? await batch.trace({ ...query, user: admin }, object) : own
  const rejection = findUnknownField(trace, write) ?? findDenial(trace)
  if (rejection !== null) return { type: 'rejected', ...rejection }
  batch.commit()
  return {
    type: 'accepted',
    change: { before, after: after && (batch.storedObject ?? after) },
    caveats: [...listCaveats(trace, write), ...(isForbidden ? listRequesterCaveats(trace, write) : [])],
  }
}

/** An administrator only stands in for the missing permission. A rule that checks the user may exempt just that one. */
function listRequesterCaveats({ steps }: Trace, { title }: SubmittedWrite): readonly Caveat[] {
  const step = flattenSteps(steps).find(({ expressions }) =>
    expressions?.some(({ source }) => readsRequester(source)),
  )
  return [
    step === undefined
      ? adminCaveat
      : createGap(title, `${step.kind} ${step.name} checks who makes the request.`),
  ]
}

/** A trace only warns about unknown fields. Those of the stored object are not the manifest's fault. */
function findUnknownField({ warnings }: Trace, { strictBody }: SubmittedWrite): Rejection | null {
  for (const warning of warnings) {
    const field = /^unknown field "(.+)"$/.exec(warning)?.[1]
    if (field !== undefined && valueAt(strictBody, splitFieldPath(field)) !== undefined)
      return { message: `strict decoding error: ${warning}`, field }
  }
  return null
}

function findDenial({ verdict, steps, status }: Trace): Rejection | null {
  const step = steps.find(
    item => item.outcome === 'denied' && item.certainty !== 'unknown' && !item.isNotReached,
  )
  if (verdict !== 'denied' && step?.phase !== 'schema') return null
  const path = step?.evidence?.[0]?.paths[0]
  return {
    message: (status ?? step?.status)?.message ?? step?.reason ?? 'The request is denied.',
    field: step?.status?.causes?.[0]?.field || (path && formatPath(path)),
  }
}

function listCaveats(trace: Trace, { title }: SubmittedWrite): readonly Caveat[] {
  const gaps = trace.gaps.map(({ message }): Caveat => ({ type: 'gaps', text: message }))
  const toCaveats = ({ outcome, certainty, status, reason }: TraceStep): readonly Caveat[] => {
    if (outcome === 'called' && certainty === 'unknown')
      return [{ type: 'notPredicted', text: 'webhook responses' }]
    const isOpen = outcome === 'denied' || (outcome === 'unknown' && gaps.length === 0)
    return isOpen ? [createGap(title, status?.message ?? reason)] : []
  }
  const kind = findUnmodeledKind(trace)
  return [
    ...gaps,
    ...trace.steps.filter(step => !step.isNotReached).flatMap(toCaveats),
    ...(kind === null ? [] : [{ type: 'notPredicted', text: `${kind} validation` } as const]),
  ]
}

function createGap(title: string, reason: string): Caveat {
  return { type: 'gaps', text: `The request “${title}” has no dry run and may be rejected: ${reason}` }
}
