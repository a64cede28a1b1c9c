import {
  LiveView,
  type LiveViewOptions,
  type SnapshotChecks,
  waitForSettled,
} from '#main/cluster/live/index.ts'
import type { StreamSource } from '#shared/ipc/index.ts'
import type { ClusterModel } from './clusterModel.ts'
import { LiveModel, type ModelResult } from './liveModel.ts'

export interface ReadOptions extends Pick<LiveViewOptions, 'api' | 'watches' | 'clock'> {
  readonly signal: AbortSignal
  /** Marks the lists of a snapshot that may be partial. */
  readonly sourcesFor?: SnapshotChecks['sourcesFor']
}

const minPauseMs = 5

/** Repeats `read` until everything that it asks for has loaded or failed, or until loading times out. */
export function readModel<Value>(
  { api, watches, clock, signal, sourcesFor }: ReadOptions,
  read: (model: ClusterModel) => Value | Promise<Value>,
): Promise<ModelResult<Value>> {
  const open = (notify: () => void): StreamSource<unknown, ModelResult<Value>> => {
    let pauseMs = minPauseMs
    const view = new LiveView({
      api,
      watches,
      clock,
      notify,
      getPauseMs: () => pauseMs,
      emitsUnchanged: true,
    })
    const liveModel = view.register(new LiveModel(view, clock))
    return view.start(sources =>
      liveModel.read(sourcesFor?.(api.context, sources) ?? sources, null, async model => {
        const startedAt = clock.elapsed()
        const value = await read(model)
        // While objects arrive slowly, a costly question must not use all the CPU.
        pauseMs = Math.max(minPauseMs, clock.elapsed() - startedAt)
        return value
      }),
    )
  }
  return waitForSettled(open, ({ status }) => status.complete, signal)
}
