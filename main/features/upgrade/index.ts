/** Checks what new CRDs or a newer Kubernetes version would break. The checks only read the cluster. */
import type { OpenContexts } from '#main/cluster/api/index.ts'
import { mapStream, streamTask } from '#main/cluster/live/index.ts'
import type { ManifestFile } from '#main/features/writes/text/folders.ts'
import type { CrdReport, HandlersOf, Impact, StreamSource } from '#shared/ipc/index.ts'
import { type ContextId, isEqual, listAt } from '#shared/kube/index.ts'
import type { PlannedChanges } from '#shared/policy/audit/types.ts'
import type { Check } from './check.ts'
import { CrdCheck } from './crds/crdCheck.ts'
import { pendingReport } from './crds/report.ts'
import { checkKubernetesUpgrade } from './kubernetes/kubernetesCheck.ts'

interface UpgradeDependencies
  extends Pick<Check, 'views' | 'readReleaseObjects' | 'watches' | 'clock' | 'sourcesFor'> {
  readonly contexts: OpenContexts
  readonly snapshots: Record<'has' | 'isComplete', (context: ContextId) => boolean>
  readManifests(paths: readonly string[], signal: AbortSignal): Promise<readonly ManifestFile[]>
}

export interface Upgrade {
  readonly handlers: HandlersOf<'upgrade'>
  /** Returns null if the plan updates no CRD. */
  watchImpact(planned: PlannedChanges, notify: () => void): StreamSource<unknown, Impact> | null
}

const crdKind = 'CustomResourceDefinition'

export function createUpgrade(deps: UpgradeDependencies): Upgrade {
  return {
    handlers: {
      'upgrade.crds': ({ context, namespace, input }, notify) =>
        streamTask(notify, async (signal, publish) => {
          const files = 'files' in input ? input.files : await deps.readManifests([input.path], signal)
          return new CrdCheck(await startCheck(deps, context, namespace, signal), publish).run({ files })
        }),
      'upgrade.kubernetes': ({ context, namespace, to }, notify) =>
        streamTask(notify, async signal =>
          checkKubernetesUpgrade(await startCheck(deps, context, namespace, signal), to),
        ),
    },
    watchImpact: (planned, notify) => watchImpact(deps, planned, notify),
  }
}

async function startCheck(
  deps: UpgradeDependencies,
  context: ContextId,
  namespace: string,
  signal: AbortSignal,
): Promise<Check> {
  const { contexts, snapshots, views, readReleaseObjects, watches, clock, sourcesFor } = deps
  const api = contexts.get(context)
  if (api.discovery.get().readAt === 0) await api.refreshDiscovery()
  const { snapshotError } = api.session.state.get()
  const incomplete = new Set(snapshotError ? [snapshotError.message] : [])
  const isSnapshot = snapshots.has(context)
  const isPartial = isSnapshot && !snapshots.isComplete(context)
  return {
    api,
    watches,
    clock,
    sourcesFor,
    signal,
    namespace,
    isSnapshot,
    isPartial,
    incomplete,
    views,
    readReleaseObjects,
  }
}

function watchImpact(
  deps: UpgradeDependencies,
  planned: PlannedChanges,
  notify: () => void,
): StreamSource<unknown, Impact> | null {
  const crds = planned.changes.flatMap(({ before, after }) =>
    before?.kind === crdKind && after !== null && !isEqual(before.spec, after.spec) ? after : [],
  )
  const gaps: string[] = []
  for (const { title, manifest } of planned.unpreviewed.filter(({ kind }) => kind === crdKind))
    if (manifest && listAt(manifest, 'spec', 'versions').length > 0) crds.push(manifest)
    else gaps.push(`The request “${title}” has no dry run result, so its impact is unknown.`)
  if (crds.length + gaps.length === 0) return null
  const stream = streamTask<CrdReport>(notify, async (signal, publish) => {
    const check = await startCheck(deps, planned.context, '', signal)
    for (const gap of gaps) check.incomplete.add(gap)
    publish(pendingReport)
    return new CrdCheck(check, publish).run({ crds })
  })
  return mapStream(stream, report => ({
    state: report.isDone ? 'done' : 'running',
    checked: report.checked,
    total: report.total,
    effects: [],
    gaps: [],
    assumptions: [],
    crds: report,
  }))
}
