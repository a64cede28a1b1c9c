/** What changed in a cluster: what the cluster remembers, merged with what a `Recorder` saved on disk. */

import { join } from 'node:path'
import type { ApiClient, Contexts } from '#main/cluster/api/index.ts'
import type { Kubeconfig } from '#main/cluster/kubeconfig/index.ts'
import { LiveView, type ViewDependencies } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { StorageWarner } from '#main/platform/files/damagedData.ts'
import type { StoragePaths } from '#main/platform/settings/storage.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import { JobWorker } from '#main/platform/workers/jobWorker.ts'
import { workerUrl } from '#main/platform/workers/spawn.ts'
import { Observable } from '#shared/async/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import { Recorder } from './recorder.ts'
import { watchTimeline } from './stream.ts'
import type { Job, RunJob } from './worker.ts'

interface TimelineOptions extends ViewDependencies {
  readonly contexts: Contexts
  readonly watches: Watches
  readonly kubeconfig: Kubeconfig
  readonly settings: SettingsStore
  readonly folder: string
  readonly warnAboutStorage: StorageWarner
  readonly getSnapshotTime: (context: string) => number | null
}

interface Timeline {
  readonly handlers: HandlersOf<'timeline'>
  readonly storage: Pick<StoragePaths, 'timelineFolder' | 'clearTimeline'>
  close(): Promise<unknown>
}

/** @param isRecording whether open contexts are recorded from the start, or only once a timeline is requested */
export function createTimeline(options: TimelineOptions, isRecording = false): Timeline {
  const { contexts, kubeconfig, settings } = options
  const root = join(options.folder, 'timeline')
  const url = workerUrl(import.meta.url, 'timeline-worker')
  const worker = new JobWorker<Job>({ url, memoryMb: 1024, youngGenerationMb: 12, timeoutMs: 60_000 })
  const runJob = ((name, ...args) => worker.run(() => [name, args])) as RunJob
  const recorders = new Map<ApiClient, Recorder>()
  const revision = new Observable(0)
  const onChange = (): void => revision.set(revision.get() + 1)
  let closing: Promise<unknown> = Promise.resolve()
  const keepOnly = (apis: readonly ApiClient[]): Promise<unknown> => {
    for (const [api, recorder] of recorders)
      if (!apis.includes(api) && recorders.delete(api)) closing = Promise.all([closing, recorder.close()])
    return closing.then(onChange)
  }
  const update = (): void => {
    // `sessions` still lists a context while it closes, and closing can change the settings.
    const open = isRecording && settings.value.get().recordTimeline ? contexts.stats() : []
    const apis = open.map(({ context }) => contexts.get(context))
    void keepOnly(apis)
    for (const api of apis) {
      // The sample cluster and snapshots start from the same state every time.
      if (recorders.has(api) || kubeconfig.find(api.context)?.origin !== 'kubeconfig') continue
      const getEndpoint = (): string =>
        JSON.stringify(kubeconfig.resolve(api.context), ['server', 'tls', 'ca'])
      // Starting the watches of many contexts at once would block the main thread.
      const delayMs = 200 * [...recorders.values()].filter(({ folder }) => folder === null).length
      recorders.set(api, new Recorder({ ...options, api, runJob, root, getEndpoint, onChange }, delayMs))
    }
  }
  const subscriptions = [contexts.sessions.subscribe(update), settings.value.subscribe(update)]
  const handlers: HandlersOf<'timeline'> = {
    'timeline.changes': (params, notify) => {
      const api = contexts.get(params.context)
      const view = new LiveView({ ...options, api, notify })
      isRecording = true
      update()
      view.register({ close: revision.subscribe(view.onChange) })
      return watchTimeline(view, {
        ...options,
        ...params,
        api,
        runJob,
        getRecorder: () => recorders.get(api),
      })
    },
    'timeline.versions': async ({ context, ids }) => {
      const folder = recorders.get(contexts.get(context))?.folder ?? root
      const texts = await Promise.all(ids.map(id => id && runJob('readVersion', folder, id)))
      if (texts.includes(null)) throw appError('gone', 'This version is no longer saved.')
      return texts.map(String)
    },
  }
  const clearTimeline = (): Promise<void> =>
    keepOnly([])
      .then(() => runJob('prune', root, Number.NEGATIVE_INFINITY))
      .finally(update)
  const close = (): Promise<unknown> => {
    for (const unsubscribe of subscriptions) unsubscribe()
    return keepOnly([]).finally(() => worker.close())
  }
  return { handlers, storage: { timelineFolder: root, clearTimeline }, close }
}
