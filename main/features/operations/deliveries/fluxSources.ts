/** Finds the sources of a Flux object, and waits until source-controller has fetched them. */

import type { WaitUntilReady } from '#main/features/writes/runs/execute.ts'
import { pause } from '#shared/async/index.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import { kindInfo, referencesOf, requestedAtKey } from '#shared/kinds/index.ts'
import { findCondition, textAt, toRef } from '#shared/kube/index.ts'
import { type OperationContext, operationError, readTarget, type Target } from '../targets.ts'

/** Twice the default timeout of a source. */
const fetchTimeoutMs = 120_000
const pollMs = 1000

/** The repository first, then the HelmChart that is built from it. @throws AppError */
export async function readSources(ctx: OperationContext, { object }: Target): Promise<readonly Target[]> {
  const sources: Target[] = []
  for (const { relation, kind, namespace, name } of referencesOf(object)) {
    if (relation !== 'uses source') continue
    const fail = (reason: string): never => {
      throw operationError(
        'SourceUnavailable',
        `Cannot fetch ${kind.kind} ${namespace}/${name}. ${reason} Clear “Fetch the source first” to use the last fetched revision.`,
      )
    }
    if (!kindInfo(kind).operations?.includes('reconcile')) fail('Flux does not fetch this kind on request.')
    const info = ctx.api.findKind(kind.group, kind.kind) ?? fail('The API server does not serve this kind.')
    const source = await readTarget({ ...ctx, info }, toRef(info, namespace, name)).catch((error: unknown) =>
      isAppError(error) && !isCanceled(error)
        ? fail(error.body.status === 403 ? 'You do not have permission to read it.' : error.message)
        : Promise.reject(error),
    )
    if (textAt(source.object, 'spec', 'type') !== 'oci') sources.push(source)
  }
  return sources
}

export function waitForFetch({ api, clock }: OperationContext, token: string): WaitUntilReady {
  return async ({ ref, kind }, signal, onWaiting) => {
    if (ref === null) return
    const name = `${kind} ${ref.name}`
    for (const deadline = clock.elapsed() + fetchTimeoutMs; clock.elapsed() < deadline; ) {
      const source = await api.get(ref, signal)
      // The step was deselected, or a later request has replaced it.
      if (source.metadata.annotations?.[requestedAtKey] !== token) return
      const ready = findCondition(source, 'Ready')
      const status =
        textAt(source, 'status', 'lastHandledReconcileAt') === token ? textAt(ready, 'status') : ''
      if (status === 'True') return
      if (status === 'False')
        throw operationError(
          'SourceFailed',
          `Not sent: Flux could not fetch ${name} (${textAt(ready, 'reason')}). Open the source to see its error.`,
        )
      onWaiting(`Waiting for Flux to fetch ${name}.`)
      await pause(clock, pollMs, signal)
    }
    throw operationError(
      'SourceTimeout',
      `Not sent: Flux did not fetch ${name} within 2 minutes. Check that source-controller is running.`,
    )
  }
}
