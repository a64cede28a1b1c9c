import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import { type Clock, mapConcurrent } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import { type KindOperation, kindInfo } from '#shared/kinds/index.ts'
import type { ObjectRef, ResourceInfo, Target } from '#shared/kube/index.ts'

export interface OperationContext {
  readonly api: ApiClient
  /** The resource type of the targets. */
  readonly info: ResourceInfo
  readonly clock: Clock
  readonly watches: Pick<Watches, 'objects' | 'share'>
  /** What a failed list left unknown, and the reason. Each entry becomes a warning. */
  readonly gaps: Map<string, string>
  /** Cancels planning. */
  readonly signal: AbortSignal
}

export type { Target }

export interface Targets {
  readonly items: readonly Target[]
  /** Targets that could not be read. */
  readonly missing: readonly { readonly ref: ObjectRef; readonly error: AppErrorBody }[]
}

const readConcurrency = 8

/** @throws AppError */
export async function readTarget({ api, info, signal }: OperationContext, ref: ObjectRef): Promise<Target> {
  return { ref, kind: info.kind, object: await api.get(ref, signal) }
}

/** @throws AppError if the only target cannot be read, or if canceled */
export async function readTargets(ctx: OperationContext, refs: readonly ObjectRef[]): Promise<Targets> {
  if (refs.length === 1 && refs[0] !== undefined)
    return { items: [await readTarget(ctx, refs[0])], missing: [] }
  const results = await mapConcurrent(refs, readConcurrency, async ref => {
    try {
      return await readTarget(ctx, ref)
    } catch (error) {
      if (!isAppError(error) || ctx.signal.aborted) throw error
      return { ref, error: error.body }
    }
  })
  return {
    items: results.filter(result => 'object' in result),
    missing: results.filter(result => 'error' in result),
  }
}

export function operationError(reason: string, message: string): AppError {
  return new AppError({ kind: 'invalid', reason, message })
}

/** Returns the references of all targets, including those that could not be read. */
export function refsOf({ items, missing }: Targets) {
  return [...items, ...missing].map(({ ref }) => ref)
}

/** Returns a key such as `apps/Deployment`, or `/Pod` for the core group. */
export function kindKey({ group, kind }: Pick<ResourceInfo, 'group' | 'kind'>): string {
  return `${group}/${kind}`
}

/** @throws AppError if the kind registry does not list the operation for this kind */
export function assertOperationSupported(
  { info }: OperationContext,
  type: KindOperation,
  message: string,
): void {
  if (!kindInfo(info).operations?.includes(type)) throw operationError('WrongKind', message)
}
