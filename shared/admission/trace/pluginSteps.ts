import type { AdmissionPlugin, PluginResult } from '#shared/apiserver/plugins/admissionPlugin.ts'
import { authorize } from '#shared/apiserver/plugins/authorization.ts'
import { isEqual } from '#shared/kube/index.ts'
import type { TraceRun } from './traceRun.ts'

export function runAuthorization(run: TraceRun): void {
  recordResult(authorize(run.request, run.clusterWithoutErrorLog), 'authorization', run, 0)
}

/** Runs built-in plugins in order until one denies the request. */
export function runPlugins(
  plugins: readonly AdmissionPlugin[],
  run: TraceRun,
  round: 0 | 1,
  isMutating = false,
): void {
  for (const plugin of plugins) {
    if (run.denial !== null) return
    const result = plugin.run(run.request, run.object, run.clusterWithoutErrorLog)
    recordResult(result, plugin.name, run, round)
    if (isMutating && result.steps.some(step => step.outcome === 'unknown'))
      run.markUnknownMutation(`${plugin.name} may have changed the object`)
  }
}

function recordResult(result: PluginResult, pluginName: string, run: TraceRun, round: 0 | 1): void {
  const { object, denied } = result
  const isUncertain = run.unknownMutationReason !== null
  const changeField =
    object !== null && pluginName !== 'authorization' && !isEqual(run.object, object)
      ? { change: run.recordChange(object) }
      : {}
  for (const step of result.steps) {
    const shouldRecord = round === 0 || step.outcome === 'mutated' || step.outcome === 'denied'
    if (!shouldRecord) continue
    const certaintyOverride =
      isUncertain && step.outcome !== 'unknown' ? ({ certainty: 'unknown' } as const) : {}
    run.addStep({ ...step, round, ...certaintyOverride, ...(step.outcome === 'mutated' ? changeField : {}) })
  }
  for (const warning of result.warnings ?? []) run.warn(warning)
  for (const [key, value] of Object.entries(result.auditAnnotations ?? {})) run.annotate(key, value)
  for (const assumption of result.assumptions ?? []) run.addAssumption(assumption)
  for (const gap of result.gaps ?? []) run.addGap(gap)
  if (denied !== undefined) run.deny(denied, pluginName, !isUncertain)
}
