import { useCallback, useMemo, useState } from 'react'
import type { Trace } from '#shared/apiserver/request/types.ts'
import { textAt } from '#shared/kube/index.ts'
import { type ComparedStep, comparedSteps, flattenSteps, stepKey } from './comparison.ts'
import { type FieldMark, mapField, offendingFields } from './fields.ts'
import { type StageId, stagesOf } from './stages.ts'
import { groupSteps, type StepGroup } from './stepGroups.ts'
import { denyingRule } from './steps.ts'
import type { RequestState } from './useRequest.ts'
import { kindVerdict, verdictOf } from './verdict.ts'

/** What the user selected. An absent field has its default. */
interface Selection {
  readonly subject: string
  readonly isPod?: boolean
  readonly stage?: StageId | null
  /** A `stepKey` and how many earlier steps share it, because indexes shift when the trace changes. */
  readonly step?: string | null
}

/**
 * Everything that the trace view shows, and its selection. By default the denying step is expanded.
 * @param subject identifies the traced object; the selection is reset when it changes
 */
export function useTraceModel(
  { trace, dryRun, isKindOnly, state, discovery }: RequestState,
  subject: string,
) {
  const [stored, setStored] = useState<Selection>({ subject })
  const selection = stored.subject === subject ? stored : { subject }
  const question = state.traced?.question
  const isWrite = question?.operation === 'CREATE' || question?.operation === 'UPDATE'
  const { group, resource = '' } = question?.resource ?? {}
  const kindName = discovery?.resources.find(each => each.group === group && each.resource === resource)?.kind
  const kind = (isWrite && textAt(trace?.objects[0], 'kind')) || 'request'
  const verdict = useMemo(
    () => trace && (isKindOnly ? kindVerdict(trace, kindName ?? resource) : verdictOf(trace, kind)),
    [trace, isKindOnly, kind, kindName, resource],
  )
  const hasPodDenial = verdict?.source !== trace && verdict?.cause?.outcome === 'denied'
  const isPod = trace?.pods !== undefined && (selection.isPod ?? hasPodDenial)
  const shown = isPod ? (trace.pods ?? null) : trace
  const predicted = dryRun.answer === null || isPod ? null : (dryRun.predicted?.trace.steps ?? null)
  const steps = useMemo(() => comparedSteps(shown?.steps ?? [], predicted), [shown, predicted])
  const all = useMemo(() => flattenSteps(steps), [steps])
  const keys = useMemo(() => uniqueKeys(all), [all])
  const stages = useMemo(() => (shown === null ? [] : stagesOf(shown)), [shown])
  const stage = stages.find(({ id }) => id === selection.stage)
  const groups = useMemo((): readonly StepGroup[] => {
    if (stage === undefined) return groupSteps(steps, isKindOnly)
    return [{ ...stage, isFolded: false, steps: stage.steps.flatMap(index => steps[index] ?? []) }]
  }, [steps, stage, isKindOnly])
  const denial = denyingRule(shown?.steps ?? [])
  const index =
    selection.step === undefined
      ? all.findIndex(({ step }) => step === denial)
      : keys.indexOf(selection.step ?? '')
  const selected = all[index]
  const marks = useMemo(() => fieldMarks(all, selected), [all, selected])
  const selectStep = useCallback(
    (next: number | null) =>
      setStored(last => ({
        ...(last.subject === subject ? last : { subject }),
        step: keys[next ?? -1] ?? null,
      })),
    [subject, keys],
  )
  return {
    ...{ kind, verdict, shown, isPod, stages, groups, selectStep },
    ...useMemo(() => placeMarks(marks, shown, trace), [marks, shown, trace]),
    stage: stage?.id ?? null,
    selected: selected?.index ?? null,
    selectTab: (pod: boolean) => setStored({ subject, isPod: pod }),
    selectStage: (id: StageId | null) => setStored({ ...selection, stage: id }),
  }
}

function uniqueKeys(steps: readonly ComparedStep[]): readonly string[] {
  const counts = new Map<string, number>()
  return steps.map(({ step }) => {
    const key = stepKey(step)
    counts.set(key, (counts.get(key) ?? 0) + 1)
    return `${key} ${counts.get(key)}`
  })
}

/** The offending fields of the selected step, then those of all denying steps. */
function fieldMarks(steps: readonly ComparedStep[], selected?: ComparedStep): readonly FieldMark[] {
  const denied = steps.filter(({ step }) => step.outcome === 'denied')
  return [...new Set(selected === undefined ? denied : [selected, ...denied])].flatMap(compared =>
    offendingFields(compared).map(path => ({ path, step: compared.step })),
  )
}

/** The marks for the shown object and for the manifest. A workload also gets the marks of its denied Pod. */
function placeMarks(own: readonly FieldMark[], shown: Trace | null, trace: Trace | null) {
  if (shown === null || trace === null) return { marks: own, manifestMarks: own }
  const map = (marks: readonly FieldMark[], source: Trace, object: unknown) =>
    marks.flatMap(({ path, step }) => {
      const mapped = mapField(path, source, trace, object)
      return mapped === null ? [] : [{ path: mapped, step }]
    })
  const { pods = trace } = shown
  const ofPod = shown.pods === undefined ? [] : fieldMarks(flattenSteps(comparedSteps(pods.steps, null)))
  return {
    marks: [...own, ...map(ofPod, pods, trace.objects.at(-1))],
    manifestMarks: [...map(own, shown, trace.objects[0]), ...map(ofPod, pods, trace.objects[0])],
  }
}
