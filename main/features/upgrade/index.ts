/** Checks what new CRDs or a newer Kubernetes version would break. The checks only read the cluster. */

import type { OpenContexts } from '#main/cluster/api/index.ts'
import { mapStream, streamTask } from '#main/cluster/live/index.ts'
import {
  describeUnpreviewed,
  type ImpactPredictor,
  type PredictionInput,
} from '#main/features/writes/predictor.ts'
import type { ManifestFile } from '#main/features/writes/text/folders.ts'
import type { CrdReport, HandlersOf, Impact, StreamSource } from '#shared/ipc/index.ts'
import { type ContextId, isEqual, listAt } from '#shared/kube/index.ts'
import { Overlay } from '#shared/overlay/index.ts'
import type { Check } from './check.ts'
import { CrdCheck } from './crds/crdCheck.ts'
import { toCrdImpact } from './crds/impact.ts'
import { pendingReport } from './crds/report.ts'
import { checkKubernetesUpgrade } from './kubernetes/kubernetesCheck.ts'

interface UpgradeDependencies
  extends Pick<
    Check,
    | 'views'
    | 'forecastDeps'
    | 'readReleaseObjects'
    | 'watches'
    | 'clock'
    | 'sourcesFor'
    | 'readAdmissionRules'
  > {
  readonly contexts: OpenContexts
  readonly snapshots: Record<'has' | 'isComplete', (context: ContextId) => boolean>
  readManifests(paths: readonly string[], signal: AbortSignal): Promise<readonly ManifestFile[]>
}

export interface Upgrade {
  readonly handlers: HandlersOf<'upgrade'>
  /** Returns null if the plan updates no CRD. */
  readonly watchImpact: ImpactPredictor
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
    watchImpact: (input, notify) => watchImpact(deps, input, notify),
  }
}

async function startCheck(
  deps: UpgradeDependencies,
  context: ContextId,
  namespace: string,
  signal: AbortSignal,
): Promise<Check> {
  const { contexts, snapshots, views, readReleaseObjects, watches, clock, sourcesFor, readAdmissionRules } =
    deps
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
    readAdmissionRules,
    overlay: new Overlay([]),
    signal,
    namespace,
    isSnapshot,
    isPartial,
    incomplete,
    views,
    forecastDeps: deps.forecastDeps,
    readReleaseObjects,
  }
}

function watchImpact(
  deps: UpgradeDependencies,
  { context, overlay, unpreviewed }: PredictionInput,
  notify: () => void,
): StreamSource<unknown, Impact> | null {
  const crds = overlay.changes.flatMap(({ before, after }) =>
    before?.kind === crdKind && after !== null && !isEqual(before.spec, after.spec) ? after : [],
  )
  const gaps: string[] = []
  for (const step of unpreviewed.filter(({ kind }) => kind === crdKind))
    if (step.manifest && listAt(step.manifest, 'spec', 'versions').length > 0) crds.push(step.manifest)
    else gaps.push(describeUnpreviewed(step))
  if (crds.length + gaps.length === 0) return null
  const stream = streamTask<CrdReport>(notify, async (signal, publish) => {
    const check = { ...(await startCheck(deps, context, '', signal)), overlay }
    for (const gap of gaps) check.incomplete.add(gap)
    publish(pendingReport)
    return new CrdCheck(check, publish).run({ crds })
  })
  return mapStream(stream, report => toCrdImpact(report, overlay))
}
