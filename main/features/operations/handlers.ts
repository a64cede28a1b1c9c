import type { OpenContexts } from '#main/cluster/api/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { PlanRequest, Writes } from '#main/features/writes/types.ts'
import { writeNewFile } from '#main/platform/diagnostics/newFile.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { HandlersOf, Operation } from '#shared/ipc/index.ts'
import { type ContextId, type ObjectRef, type Resource, refKey } from '#shared/kube/index.ts'
import { denialOf } from './access.ts'
import { parameterUses } from './deletion/parameters.ts'
import { previewDeletion } from './deletion/preview.ts'
import { explainStuck } from './deletion/stuck.ts'
import { sendIndependently } from './execute.ts'
import { keysOf, valueOfKey } from './keys.ts'
import { planOperation } from './operation.ts'
import { listRevisions } from './revisions.ts'
import { readTarget, readTargets, type Setup } from './targets.ts'

export interface OperationsSources {
  readonly contexts: OpenContexts
  readonly watches: Pick<Watches, 'objects'>
  readonly clock: Clock
  readonly writes: Pick<Writes, 'plan'>
  /** Called with any error that is not an `AppError`. */
  readonly onBug: (error: unknown) => void
}

/** Creates the `operations.*` handlers. `close` stops the watches of active drains. */
export function createOperations(sources: OperationsSources): {
  readonly handlers: HandlersOf<'operations'>
  close(): void
} {
  const closing = new AbortController()
  const setupOf = (context: ContextId, resource: Resource, signal: AbortSignal): Setup => {
    const api = sources.contexts.get(context)
    const info = api.find(resource)
    if (info === null) throw notServed(context, resource)
    return { ...sources, api, info, signal, closing: closing.signal }
  }
  const single = async (context: ContextId, ref: ObjectRef, signal: AbortSignal) => {
    const setup = setupOf(context, ref.resource, signal)
    return { setup, target: await readTarget(setup, ref) }
  }
  const requestOf = async (
    context: ContextId,
    targets: readonly ObjectRef[],
    operation: Operation,
    signal: AbortSignal,
  ): Promise<PlanRequest> => ({
    execute: sendIndependently,
    ...(await planOperation(setupOf(context, resourceOf(context, targets), signal), targets, operation)),
    // Drains and collection deletes have no origins, because they list the remaining objects themselves.
    again: (origins, later) =>
      requestOf(
        context,
        targets.filter(ref => origins.size === 0 || origins.has(refKey(ref))),
        operation,
        later,
      ),
  })
  return {
    handlers: {
      'operations.plan': async ({ context, targets, operation }, signal) =>
        sources.writes.plan(
          context,
          {
            ...(await requestOf(context, targets, operation, signal)),
            previewsPods: ['restart', 'rollBack', 'resume', 'containers'].includes(operation.type),
          },
          signal,
        ),
      'operations.denial': async ({ context, type, targets }, signal) =>
        denialOf(sources.contexts.get(context), type, targets, signal),
      'operations.revisions': async ({ context, ref }, signal) => {
        const { setup, target } = await single(context, ref, signal)
        return listRevisions(setup, target)
      },
      'operations.stuck': async ({ context, ref }, signal) => {
        const { setup, target } = await single(context, ref, signal)
        return explainStuck(setup, target)
      },
      'operations.deletionPreview': async ({ context, targets, propagation }, signal) => {
        const setup = setupOf(context, resourceOf(context, targets), signal)
        const { found } = await readTargets(setup, targets)
        const preview = await previewDeletion(setup, found, { propagation, grace: -1 })
        return { ...preview, consequences: [...(await parameterUses(setup, found)), ...preview.consequences] }
      },
      'operations.keys': async ({ context, ref }, signal) =>
        keysOf((await single(context, ref, signal)).target),
      'operations.keyValue': async ({ context, ref, key }, signal) =>
        valueOfKey((await single(context, ref, signal)).target, key),
      'operations.saveKey': async ({ context, ref, key, folder }, signal) => {
        const content = valueOfKey((await single(context, ref, signal)).target, key)
        return { path: await writeNewFile({ folder, name: key, content, what: 'The value' }) }
      },
    },
    close: () => closing.abort(),
  }
}

function isSame(a: Resource, b: Resource): boolean {
  return a.group === b.group && a.version === b.version && a.resource === b.resource
}

function resourceOf(context: ContextId, [first, ...others]: readonly ObjectRef[]): Resource {
  if (first !== undefined && others.every(({ resource }) => isSame(resource, first.resource)))
    return first.resource
  const message = 'Select objects of a single kind for this operation.'
  throw new AppError({ kind: 'invalid', reason: 'MixedKinds', context, message })
}

function notServed(context: ContextId, { group, version, resource }: Resource): AppError {
  const kind = group === '' ? resource : `${resource}.${group}`
  return new AppError({
    kind: 'gone',
    context,
    resource: kind,
    message: `The API server does not serve ${kind} in version ${version}.`,
  })
}
