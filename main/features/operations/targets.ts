import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import { type Clock, mapAtOnce } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { KubeObject, ObjectRef, ResourceInfo } from '#shared/kube/index.ts'

export interface Setup {
  readonly api: ApiClient
  /** The resource type of the targets. */
  readonly info: ResourceInfo
  readonly clock: Clock
  readonly watches: Pick<Watches, 'objects'>
  /** Cancels planning. */
  readonly signal: AbortSignal
  /** Aborted when the app shuts down. */
  readonly closing: AbortSignal
}

/** The live object that an operation applies to. */
export interface Target {
  readonly ref: ObjectRef
  readonly kind: string
  readonly object: KubeObject
}

export interface Targets {
  readonly found: readonly Target[]
  /** Targets that could not be read. */
  readonly missing: readonly { readonly ref: ObjectRef; readonly error: AppErrorBody }[]
}

const readsAtOnce = 8

/** @throws AppError */
export async function readTarget({ api, info, signal }: Setup, ref: ObjectRef): Promise<Target> {
  return { ref, kind: info.kind, object: await api.get(ref, signal) }
}

/** @throws AppError if the only target cannot be read, or if canceled */
export async function readTargets(setup: Setup, refs: readonly ObjectRef[]): Promise<Targets> {
  if (refs.length === 1 && refs[0] !== undefined)
    return { found: [await readTarget(setup, refs[0])], missing: [] }
  const read = await mapAtOnce(refs, readsAtOnce, async ref => {
    try {
      return await readTarget(setup, ref)
    } catch (error) {
      if (!isAppError(error) || setup.signal.aborted) throw error
      return { ref, error: error.body }
    }
  })
  return {
    found: read.filter(one => 'object' in one),
    missing: read.filter(one => 'error' in one),
  }
}

export function refusal(reason: string, message: string): AppError {
  return new AppError({ kind: 'invalid', reason, message })
}
