import type { ViewDependencies } from '#main/cluster/live/index.ts'
import type { PlanRequest, Writes } from '#main/features/writes/types.ts'
import { writeNewFile } from '#main/platform/files/newFile.ts'
import type { CommandTarget } from '#shared/commands/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { HandlersOf, Operation } from '#shared/ipc/index.ts'
import { type ContextId, type ObjectRef, type Resource, refKey, resourceKey } from '#shared/kube/index.ts'
import { checkOperationAccess } from './access.ts'
import { getParameterWarnings } from './deletion/parameters.ts'
import { previewDeletion } from './deletion/preview.ts'
import { explainStuckDeletion } from './deletion/stuck.ts'
import { sendConcurrently } from './execute.ts'
import { getDataValue, listDataKeys } from './keys.ts'
import { describeGaps } from './listing.ts'
import { planOperation } from './operation.ts'
import { planRestartsAfterEdit } from './restartsAfterEdit.ts'
import { saveBackup } from './retire/backup.ts'
import { readRetirement } from './retire/versions.ts'
import { listRevisions } from './revisions.ts'
import { type OperationContext, readTarget, readTargets } from './targets.ts'

export interface OperationsOptions extends ViewDependencies {
  readonly getCommandTarget: (context: ContextId) => CommandTarget | null
  readonly writes: Pick<Writes, 'plan' | 'extend'>
}

export function createOperationHandlers(options: OperationsOptions): HandlersOf<'operations'> {
  const createContext = (context: ContextId, resource: Resource, signal: AbortSignal): OperationContext => {
    const api = options.contexts.get(context)
    const info = api.find(resource)
    if (info === null) throw notServedError(context, resource)
    return { ...options, api, info, signal, gaps: new Map() }
  }
  const loadTarget = async (context: ContextId, ref: ObjectRef, signal: AbortSignal) => {
    const ctx = createContext(context, ref.resource, signal)
    return { ctx, target: await readTarget(ctx, ref) }
  }
  const buildPlanRequest = async (
    context: ContextId,
    targets: readonly ObjectRef[],
    operation: Operation,
    signal: AbortSignal,
  ): Promise<PlanRequest> => {
    const ctx = createContext(context, getCommonResource(context, targets), signal)
    const request = await planOperation(ctx, targets, operation)
    return {
      execute: sendConcurrently,
      ...request,
      consequences: [...describeGaps(ctx), ...(request.consequences ?? [])],
      // `retryKeys` is empty for drains, retirements and collection deletes, which re-plan all targets.
      replan: (retryKeys, retrySignal) => {
        const retryTargets = targets.filter(ref => retryKeys.size === 0 || retryKeys.has(refKey(ref)))
        return buildPlanRequest(context, retryTargets, operation, retrySignal)
      },
    }
  }
  return {
    'operations.plan': async ({ context, targets, operation }, signal) => {
      const request = await buildPlanRequest(context, targets, operation, signal)
      return options.writes.plan(context, request, signal)
    },
    'operations.addRestarts': async ({ context, plan, targets }, signal) => {
      const restarts = await planRestartsAfterEdit(targets, refs =>
        buildPlanRequest(context, refs, { type: 'restart' }, signal),
      )
      return options.writes.extend(context, plan, restarts, signal)
    },
    'operations.denial': async ({ context, type, targets }, signal) =>
      checkOperationAccess(options.contexts.get(context), type, targets, signal),
    'operations.revisions': async ({ context, ref }, signal) => {
      const { ctx, target } = await loadTarget(context, ref, signal)
      return listRevisions(ctx, target)
    },
    'operations.stuck': async ({ context, ref }, signal) => {
      const { ctx, target } = await loadTarget(context, ref, signal)
      return explainStuckDeletion(ctx, target)
    },
    'operations.deletionPreview': async ({ context, targets, propagation }, signal) => {
      const ctx = createContext(context, getCommonResource(context, targets), signal)
      const { items } = await readTargets(ctx, targets)
      // A grace period of -1 means the object's default.
      const preview = await previewDeletion(ctx, items, { propagation, grace: -1 })
      const warnings = await getParameterWarnings(ctx, items)
      return { ...preview, consequences: [...warnings, ...describeGaps(ctx), ...preview.consequences] }
    },
    'operations.saveBackup': async ({ context, ref, version, folder }, signal) => {
      const { ctx, target } = await loadTarget(context, ref, signal)
      const [path = '', ...otherPaths] = await saveBackup(
        ctx,
        readRetirement(ctx, target, version),
        folder,
        options.getCommandTarget(context),
      )
      return { path, otherPaths }
    },
    'operations.keys': async ({ context, ref }, signal) =>
      listDataKeys((await loadTarget(context, ref, signal)).target),
    'operations.keyValue': async ({ context, ref, key }, signal) =>
      getDataValue((await loadTarget(context, ref, signal)).target, key),
    'operations.saveKey': async ({ context, ref, key, folder }, signal) => {
      const content = getDataValue((await loadTarget(context, ref, signal)).target, key)
      return { path: await writeNewFile({ folder, name: key, content, description: 'The value' }) }
    },
  }
}

function getCommonResource(context: ContextId, [first, ...others]: readonly ObjectRef[]): Resource {
  if (first && others.every(({ resource }) => resourceKey(resource) === resourceKey(first.resource)))
    return first.resource
  const message = 'Select objects of a single kind for this operation.'
  throw new AppError({ kind: 'invalid', reason: 'MixedKinds', context, message })
}

function notServedError(context: ContextId, { group, version, resource }: Resource): AppError {
  const name = group === '' ? resource : `${resource}.${group}`
  const message = `The API server does not serve ${name} in version ${version}.`
  return new AppError({ kind: 'gone', context, resource: name, message })
}
