import type { KubeObject } from '#shared/kube/index.ts'
import { readLive } from '../plan/dryRun.ts'
import type { PlannedStep } from '../plan/step.ts'
import type { LiveRun } from '../runs/liveRun.ts'
import { canVerifyOutcome, getFieldDigests, inferOutcome } from '../runs/outcome.ts'
import type { WritesDependencies } from '../types.ts'
import type { Drafts } from './drafts.ts'
import type { DraftMetadata, PendingRequest } from './storage.ts'

/** Extracts the data needed to determine each request's outcome later, without any field values. */
export function toPendingRequests(steps: readonly PlannedStep[]): readonly PendingRequest[] {
  return steps
    .filter(({ step }) => step.problem === undefined && !step.isUnchanged)
    .map(planned => {
      const { request, live } = planned
      const { ref, kind, title, method, path, query = {}, dryRun } = request
      return {
        request: { ref, kind, title, method, path, query, dryRun },
        before: live === null ? null : pickOutcomeMetadata(live),
        fieldDigests: getFieldDigests(planned),
      }
    })
}

function pickOutcomeMetadata({ apiVersion, kind, metadata }: KubeObject): KubeObject {
  const { name, namespace, uid, resourceVersion, deletionTimestamp, managedFields } = metadata
  const picked = { name, namespace, uid, resourceVersion, deletionTimestamp, managedFields }
  return JSON.parse(JSON.stringify({ apiVersion, kind, metadata: picked })) as KubeObject
}

/** Discards the draft if the run applied all of it, and reopens it if some steps did not succeed. */
export async function updateDraftAfterRun(
  drafts: Drafts,
  run: LiveRun,
  onInternalError: (error: unknown) => void,
): Promise<void> {
  const { draftId, draftText } = run.storedPlan
  if (draftId === null || !drafts.summaries.get().some(({ id }) => id === draftId)) return
  const { counts, steps } = run.state.get()
  const isApplied = steps.every(
    ({ index, phase }) =>
      phase === 'done' || phase === 'unchanged' || run.storedPlan.steps[index]?.request.isFollowUp,
  )
  try {
    if (isApplied && drafts.find(draftId).text === draftText) await drafts.discard(draftId)
    else if (counts.unknown > 0) drafts.markOutcomeUnknown(draftId)
    else await drafts.updateMetadata(draftId, { state: 'open', pending: [], ...describeOutcome(run) })
  } catch (error) {
    onInternalError(error)
  }
}

function describeOutcome(run: LiveRun): Pick<DraftMetadata, 'outcome'> {
  const { counts, steps } = run.state.get()
  const { done, unchanged } = counts
  if (steps.length === 1) {
    const [step] = steps
    return step?.error === undefined ? {} : { outcome: step.error.message }
  }
  return {
    outcome: `${done + unchanged} of ${steps.length} requests succeeded${counts.failed > 0 ? `, ${counts.failed} failed` : ''}. The draft is kept until it is fully applied.`,
  }
}

/** IDs of drafts whose outcome is being checked. */
const checkingIds = new Set<string>()

/** Determines the outcome of drafts that were in flight when the app exited, if their context is open. */
export async function resolvePendingOutcomes(drafts: Drafts, deps: WritesDependencies): Promise<void> {
  await drafts.ready
  for (const { id, state, outcome, context } of drafts.summaries.get()) {
    if (state !== 'sent' || outcome !== undefined || drafts.isSending(id) || checkingIds.has(id)) continue
    checkingIds.add(id)
    try {
      const api = deps.contexts.get(context)
      const outcomes: string[] = []
      for (const { request, before, fieldDigests = [] } of drafts.find(id).metadata.pending) {
        const live = canVerifyOutcome(request) ? await readLive(api, request) : undefined
        const text =
          live === undefined
            ? 'Gatehouse cannot determine whether the change was applied.'
            : inferOutcome(request, before, live, fieldDigests).text
        outcomes.push(drafts.find(id).metadata.pending.length === 1 ? text : `${request.title}: ${text}`)
      }
      await drafts.updateMetadata(id, { outcome: outcomes.join('\n') })
    } catch {
      // The context is closed or unreachable. The next subscription retries.
    } finally {
      checkingIds.delete(id)
    }
  }
}
