import { useCallback, useMemo, useState } from 'react'
import type { Trace } from '#shared/apiserver/request/types.ts'
import { textAt } from '#shared/kube/index.ts'
import { type ComparedStep, compareSteps, flattenComparedSteps, stepKey } from './comparison.ts'
import { type FieldMark, findOffendingFields, mapField } from './fields.ts'
import { buildStages, type StageId } from './stages.ts'
import { groupSteps, type StepGroup } from './stepGroups.ts'
import { findDenyingRule } from './steps.ts'
import type { RequestState } from './useTraceRequest.ts'
import { getKindVerdict, getVerdict } from './verdict.ts'

/** The user's selection. Omitted fields use their defaults. */
interface Selection {
  readonly objectKey: string
  readonly isPodTab?: boolean
  readonly stage?: StageId | null
  /** The selected step's key from `getUniqueKeys`. An index would shift when the trace changes. */
  readonly stepKey?: string | null
}

/**
 * Everything that the trace view shows, and its selection. By default the denying step is expanded.
 * @param objectKey identifies the traced object; the selection is reset when it changes
 */
export function useTraceModel(
  { trace, dryRun, isKindOnly, state, discovery }: RequestState,
  objectKey: string,
  isPodFirst = false,
) {
  const [lastSelection, setSelection] = useState<Selection>({ objectKey })
  const selection = lastSelection.objectKey === objectKey ? lastSelection : { objectKey }
  const request = state.lastTrace?.request
  const isWrite = request?.operation === 'CREATE' || request?.operation === 'UPDATE'
  const { group, resource = '' } = request?.resource ?? {}
  const kindName = discovery?.resources.find(info => info.group === group && info.resource === resource)?.kind
  const kind = (isWrite && textAt(trace?.objects[0], 'kind')) || 'request'
  const verdict = useMemo(
    () => trace && (isKindOnly ? getKindVerdict(trace, kindName ?? resource) : getVerdict(trace, kind)),
    [trace, isKindOnly, kind, kindName, resource],
  )
  const hasPodDenial = verdict?.source !== trace && verdict?.cause?.outcome === 'denied'
  const hasPodPatches = trace?.pods?.steps.some(step => step.isDirectCall && step.change) ?? false
  const isPodTab =
    trace?.pods !== undefined && (selection.isPodTab ?? (isPodFirst || hasPodDenial || hasPodPatches))
  const activeTrace = isPodTab ? (trace.pods ?? null) : trace
  const predicted = dryRun.result === null || isPodTab ? null : (dryRun.predicted?.trace.steps ?? null)
  const steps = useMemo(() => compareSteps(activeTrace?.steps ?? [], predicted), [activeTrace, predicted])
  const allSteps = useMemo(() => flattenComparedSteps(steps), [steps])
  const keys = useMemo(() => getUniqueKeys(allSteps), [allSteps])
  const stages = useMemo(() => (activeTrace === null ? [] : buildStages(activeTrace)), [activeTrace])
  const stage = stages.find(({ id }) => id === selection.stage)
  const groups = useMemo((): readonly StepGroup[] => {
    if (stage === undefined) return groupSteps(steps, isKindOnly)
    return [{ ...stage, isCollapsed: false, steps: stage.stepIndexes.flatMap(index => steps[index] ?? []) }]
  }, [steps, stage, isKindOnly])
  const denial = findDenyingRule(activeTrace?.steps ?? [])
  const index =
    selection.stepKey === undefined
      ? allSteps.findIndex(({ step }) => step === denial)
      : keys.indexOf(selection.stepKey ?? '')
  const selected = allSteps[index]
  const marks = useMemo(() => getFieldMarks(allSteps, selected), [allSteps, selected])
  const selectStep = useCallback(
    (next: number | null) =>
      setSelection(previous => ({
        ...(previous.objectKey === objectKey ? previous : { objectKey }),
        stepKey: keys[next ?? -1] ?? null,
      })),
    [objectKey, keys],
  )
  return {
    ...{ kind, verdict, activeTrace, isPodTab, stages, groups, selectStep },
    ...useMemo(() => mapMarks(marks, activeTrace, trace), [marks, activeTrace, trace]),
    stage: stage?.id ?? null,
    selectedIndex: selected?.index ?? null,
    setIsPod: (isPodSelected: boolean) => setSelection({ objectKey, isPodTab: isPodSelected }),
    selectStage: (id: StageId | null) => setSelection({ ...selection, stage: id }),
  }
}

function getUniqueKeys(steps: readonly ComparedStep[]): readonly string[] {
  const counts = new Map<string, number>()
  return steps.map(({ step }) => {
    const key = stepKey(step)
    counts.set(key, (counts.get(key) ?? 0) + 1)
    return `${key} ${counts.get(key)}`
  })
}

/** The offending fields of the selected step, then those of all denying steps. */
function getFieldMarks(steps: readonly ComparedStep[], selected?: ComparedStep): readonly FieldMark[] {
  const denied = steps.filter(({ step }) => step.outcome === 'denied')
  return [...new Set(selected === undefined ? denied : [selected, ...denied])].flatMap(compared =>
    findOffendingFields(compared).map(path => ({ path, step: compared.step })),
  )
}

/**
 * Maps the offending fields to paths in the mutated object and in the submitted manifest. For a workload,
 * also includes the fields that caused its Pod to be denied.
 */
function mapMarks(activeMarks: readonly FieldMark[], activeTrace: Trace | null, trace: Trace | null) {
  if (activeTrace === null || trace === null) return { marks: activeMarks, manifestMarks: activeMarks }
  const remap = (marks: readonly FieldMark[], source: Trace, object: unknown) =>
    marks.flatMap(({ path, step }) => {
      const mapped = mapField(path, source, trace, object)
      return mapped === null ? [] : [{ path: mapped, step }]
    })
  const { pods = trace } = activeTrace
  const podMarks =
    activeTrace.pods === undefined ? [] : getFieldMarks(flattenComparedSteps(compareSteps(pods.steps, null)))
  return {
    marks: [...activeMarks, ...remap(podMarks, pods, trace.objects.at(-1))],
    manifestMarks: [
      ...remap(activeMarks, activeTrace, trace.objects[0]),
      ...remap(podMarks, pods, trace.objects[0]),
    ],
  }
}

export type TraceModel = ReturnType<typeof useTraceModel>
