/**
 * Reads Helm releases from their Secrets and ConfigMaps. A worker decodes, masks and compares them. Values,
 * notes and Secret data are masked unless `reveal` is set.
 */

import {
  type LiveView,
  type Sources,
  type StreamFactory,
  shareStream,
  type ViewDependencies,
} from '#main/cluster/live/index.ts'
import { JobWorker } from '#main/platform/workers/jobWorker.ts'
import { workerUrl } from '#main/platform/workers/spawn.ts'
import type { CommandTarget } from '#shared/commands/index.ts'
import type { FailureReport, HandlersOf } from '#shared/ipc/index.ts'
import type { ObjectListState, ObjectRef } from '#shared/kube/index.ts'
import { type ChartCrdReader, createChartCrdReader } from './chartCrds.ts'
import { createComparableReader } from './comparable.ts'
import type { Job, RunJob } from './jobs.ts'
import type { ManifestObjects } from './manifest.ts'
import { watchResources } from './resources.ts'
import { createRevisionReader, type RevisionReader, watchFailures, watchRevisions } from './revisions.ts'
import { type HelmViewOptions, readStoredRelease } from './storage.ts'

interface HelmOptions extends ViewDependencies {
  readonly getCommandTarget: (context: string) => CommandTarget | null
  readonly isSnapshot: (context: string) => boolean
  readonly getSnapshotTime: (context: string) => number | null
}

export interface Helm {
  readonly handlers: HandlersOf<'helm'>
  /** Releases whose latest revision is failing. Healthy releases are not downloaded. */
  readonly failures: StreamFactory<never, FailureReport>
  readonly chartCrdReader: (view: LiveView) => ChartCrdReader
  readonly releaseReader: (view: LiveView) => RevisionReader
  /** The latest revision of each release, as objects that drift can compare. */
  readonly comparableReader: (view: LiveView) => (sources: Sources) => ObjectListState
  /** The objects in a revision's manifest. They include Secret data and must stay in the main process. */
  readObjects(context: string, storage: ObjectRef, signal: AbortSignal): Promise<ManifestObjects>
}

export function createHelm(options: HelmOptions): Helm {
  const { contexts, watches, clock, isSnapshot, getSnapshotTime, getCommandTarget } = options
  const worker = new JobWorker<Job>({
    url: workerUrl(import.meta.url, 'helm-worker'),
    memoryMb: 1024,
    youngGenerationMb: 12,
    timeoutMs: 30_000,
  })
  const runInWorker = ((signal, name, ...args) => worker.run(() => [name, args], { signal })) as RunJob
  const viewOptions = (context: string, notify: () => void): HelmViewOptions => ({
    api: contexts.get(context),
    watches,
    clock,
    notify,
    runInWorker,
    getCommandTarget: () => getCommandTarget(context),
    isSnapshot: isSnapshot(context),
    getSnapshotTime: () => getSnapshotTime(context),
  })
  const handlers: Helm['handlers'] = {
    'helm.releases': ({ context }, notify) => watchRevisions(viewOptions(context, notify), {}),
    'helm.history': ({ context, ...release }, notify) =>
      watchRevisions(viewOptions(context, notify), release),
    'helm.resources': ({ context, storage, reveal }, notify) =>
      watchResources(viewOptions(context, notify), storage, reveal),
    'helm.content': async ({ context, storage, reveal }, signal) =>
      runInWorker(signal, 'content', await readStoredRelease(contexts.get(context), storage, signal), reveal),
    'helm.crd': async ({ context, storage, name }, signal) =>
      runInWorker(signal, 'crd', await readStoredRelease(contexts.get(context), storage, signal), name),
    'helm.diff': async ({ context, before, after, reveal }, signal) => {
      const api = contexts.get(context)
      const [oldRelease, newRelease] = await Promise.all([
        before && readStoredRelease(api, before, signal),
        readStoredRelease(api, after, signal),
      ])
      return runInWorker(signal, 'diff', oldRelease, newRelease, reveal)
    },
  }
  return {
    handlers,
    failures: shareStream(({ context }, notify) => watchFailures(viewOptions(context, notify))),
    readObjects: async (context, storage, signal) =>
      runInWorker(signal, 'objects', await readStoredRelease(contexts.get(context), storage, signal)),
    comparableReader: view => createComparableReader(viewOptions(view.api.context, view.onChange), view),
    chartCrdReader: view => createChartCrdReader(viewOptions(view.api.context, view.onChange), view),
    releaseReader: view => createRevisionReader(viewOptions(view.api.context, view.onChange), view),
  }
}
