import type { Executor, RunHandle } from '#main/features/writes/types.ts'
import { mapConcurrent, pause } from '#shared/async/index.ts'
import { ignoreErrors, isAppError } from '#shared/errors/index.ts'
import { at } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { sendConcurrently } from '../execute.ts'
import { listKind } from '../listing.ts'
import { type OperationContext, operationError, readTarget, type Target } from '../targets.ts'
import { findAdmissionChanges, lossError } from './losses.ts'
import { getManagersOf, listAll, type Retirement } from './versions.ts'

/** For each object, the messages about its losses that the user confirmed in the review. */
type AcceptedLosses = ReadonlyMap<Target, readonly string[]>

interface RewriteContext extends OperationContext {
  readonly retirement: Retirement
  readonly acceptedLosses: AcceptedLosses
}

export const maxRewritesPerSecond = 100
const batchSize = 50
const concurrency = 4
/** This many failures in a row suggest an outage. The run stops, and can be resumed. */
const maxConsecutiveFailures = 10

/**
 * Rewrites the objects, which are the leading steps, then changes the CRD. No progress is saved, because
 * rewriting an object again is harmless.
 */
export function createRetireExecutor(
  planCtx: OperationContext,
  retirement: Retirement,
  objects: readonly Target[],
  acceptedLosses: AcceptedLosses,
): Executor {
  return async (run, steps, signal, indices) => {
    const ctx: RewriteContext = { ...planCtx, signal, retirement, acceptedLosses }
    const rewriteIndices = indices.filter(index => index < objects.length)
    if (!(await rewriteAll(ctx, run, objects, rewriteIndices))) return
    const checkClients = (): Promise<void> => assertVersionUnused(ctx, retirement)
    for (const index of indices.slice(rewriteIndices.length)) {
      const isReady = await checkStep(ctx, run, index, async () => {
        await assertCrdUnchanged(ctx, retirement)
        assertEarlierStepsDone(run, index)
        if (index === steps.length - 1) await checkClients()
      })
      if (isReady) await sendConcurrently(run, steps, signal, [index])
    }
    // A client can write the old version until the moment that it is no longer served.
    if (steps.every((_, index) => run.getPhase(index) === 'done'))
      await checkStep(ctx, run, steps.length - 1, checkClients)
  }
}

/** Returns false if it stopped early. */
async function rewriteAll(
  ctx: RewriteContext,
  run: RunHandle,
  objects: readonly Target[],
  indices: readonly number[],
): Promise<boolean> {
  const queue = [...indices]
  let failures = 0
  let nextBatchAt = 0
  while (queue[0] !== undefined) {
    await pause(ctx.clock, Math.max(0, nextBatchAt - ctx.clock.elapsed()), ctx.signal)
    nextBatchAt = ctx.clock.elapsed() + (1000 * batchSize) / maxRewritesPerSecond
    // A rewrite under another schema could prune fields that the review did not show.
    if (!(await checkStep(ctx, run, queue[0], () => assertCrdUnchanged(ctx, ctx.retirement)))) return false
    let isStopped = false
    await mapConcurrent(queue.splice(0, batchSize), concurrency, async index => {
      const target = objects[index]
      isStopped ||= ctx.signal.aborted || failures >= maxConsecutiveFailures
      if (isStopped || target === undefined) return
      await rewrite(ctx, run, index, target)
      failures = run.getPhase(index) === 'done' ? 0 : failures + 1
    })
    if (isStopped) return false
  }
  return true
}

async function rewrite(ctx: RewriteContext, run: RunHandle, index: number, target: Target): Promise<void> {
  // After a cancellation, the run must still wait for the other rewrites in flight.
  const isSafe = await checkStep(ctx, run, index, () => assertContentKept(ctx, target)).catch(
    ignoreErrors('cancelled'),
  )
  if (isSafe) await sendRewrite(run, index, target)
  if (run.getPhase(index) !== 'done' && (await isDeleted(ctx, target)))
    run.setState(index, { phase: 'done', note: 'The object was deleted after the review.' })
}

/** The object or the admission configuration may have changed since the review. */
async function assertContentKept(ctx: RewriteContext, target: Target): Promise<void> {
  const unreviewed = (await findAdmissionChanges(ctx, ctx.retirement, target)).filter(
    loss => !ctx.acceptedLosses.get(target)?.includes(loss),
  )
  if (unreviewed.length > 0) throw lossError(unreviewed)
}

async function sendRewrite(run: RunHandle, index: number, target: Target): Promise<void> {
  try {
    const { response } = await run.send(index)
    // A conversion failure inside field management does not fail the request.
    if (target.object.metadata.managedFields && !at(response, 'metadata', 'managedFields'))
      run.setState(index, {
        phase: 'done',
        note: 'The object has no managedFields after the rewrite. Apply its manifest again to restore ownership.',
      })
  } catch (error) {
    // The step's state has the error.
    if (!isAppError(error)) throw error
  }
}

/** Uses a list, because a 404 can also mean that one API server does not serve the resource yet. */
async function isDeleted(ctx: OperationContext, { ref, kind, object }: Target): Promise<boolean> {
  const options = { namespace: ref.namespace, fieldSelector: `metadata.name=${ref.name}`, metadataOnly: true }
  const list = await listKind(ctx, { ...ref.resource, kind }, options).catch(ignoreErrors('cancelled'))
  return (
    list?.isComplete === true && list.items.every(item => item.object.metadata.uid !== object.metadata.uid)
  )
}

/** Fails the step and returns false if `check` throws. */
async function checkStep(
  { signal }: OperationContext,
  run: RunHandle,
  index: number,
  check: () => Promise<void>,
): Promise<boolean> {
  try {
    await check()
    return true
  } catch (error) {
    if (!isAppError(error) || signal.aborted) throw error
    run.setState(index, { phase: 'failed', error: error.body })
    return false
  }
}

async function assertCrdUnchanged(ctx: OperationContext, { crd }: Retirement): Promise<void> {
  const { uid, generation } = (await readTarget(ctx, crd.ref)).object.metadata
  if (uid === crd.object.metadata.uid && generation === crd.object.metadata.generation) return
  throw operationError(
    'CrdChanged',
    'Not applied: the CRD changed after your review. Retry to review the new CRD.',
  )
}

/** Objects created after planning need no step: they are stored in the storage version. */
function assertEarlierStepsDone(run: RunHandle, index: number): void {
  const phases = Array.from({ length: index }, (_, earlier) => run.getPhase(earlier))
  const count = phases.filter(phase => phase !== 'done').length
  if (count === 0) return
  const message = `Not applied: ${pluralize(count, 'earlier request')} did not complete. Fix any errors, then retry with all requests selected.`
  throw operationError('PrerequisiteFailed', message)
}

async function assertVersionUnused(ctx: OperationContext, { storage, version }: Retirement): Promise<void> {
  const objects = await listAll(ctx, storage, true)
  const managers = [...new Set(objects.flatMap(({ object }) => getManagersOf(object, version)))]
  if (managers.length === 0) return
  const message = `${version} is not retired because these clients wrote it after your review: ${managers.join(', ')}. Update them to ${storage.version}, then retry.`
  throw operationError('VersionInUse', message)
}
