import { useState } from 'react'
import { useCall } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Consequence, ForecastNote, Impact, Plan, PlanStep } from '#shared/ipc/index.ts'
import { kindInfo } from '#shared/kinds/index.ts'
import { refKey } from '#shared/kube/index.ts'
import { type ForecastState, useForecast } from './useForecast.ts'

export interface Restarts {
  /** The notes of the forecast about workloads that can be restarted. */
  readonly notes: readonly ForecastNote[]
  /** The reviewed plan with the restarts added. Null until their dry runs finish. */
  readonly plan: Plan | null
  readonly error: AppErrorBody | null
  readonly steps: readonly PlanStep[]
  readonly consequences: readonly Consequence[]
  /** The selected steps of `plan`: those of the change, and the restarts. */
  readonly selected: ReadonlySet<number>
  readonly hasSelection: boolean
  readonly select: (step: PlanStep, isSelected: boolean) => void
  /** The forecast of the change together with the selected restarts. */
  readonly forecast: ForecastState
}

function isRestartable({ code, object: { kind, ref } }: ForecastNote): boolean {
  if (code !== 'restart' || ref === null) return false
  return kindInfo({ group: ref.resource.group, kind }).operations?.includes('restart') === true
}

/** Leaves out the workloads that will not be restarted. */
function withoutSkipped(consequence: Consequence, skippedKeys: ReadonlySet<string>): readonly Consequence[] {
  const refs = consequence.refs.filter(({ ref }) => !skippedKeys.has(refKey(ref)))
  const total = consequence.total - (consequence.refs.length - refs.length)
  return total === 0 && consequence.total > 0 ? [] : [{ ...consequence, refs, total }]
}

/** The restarts that the selected steps of a plan need, according to their forecast. */
export function useRestarts(
  plan: Plan,
  selectedChanges: ReadonlySet<number>,
  impact: Impact | null,
  isFrozen: boolean,
): Restarts {
  const [clearedTitles, setClearedTitles] = useState<readonly string[]>([])
  const notes = plan.canSend ? (impact?.notes.filter(isRestartable) ?? []) : []
  const refs = new Map(notes.flatMap(({ object: { ref } }) => (ref ? [[refKey(ref), ref] as const] : [])))
  const params = { context: plan.context, plan: plan.id, targets: [...refs.values()] }
  const { value, error, isLoading } = useCall('operations.addRestarts', refs.size === 0 ? null : params)
  const restartPlan = isLoading || refs.size === 0 ? null : value
  const steps = restartPlan?.steps.slice(plan.steps.length) ?? []
  const restarts = steps.filter(
    ({ title, problem }) => problem === undefined && !clearedTitles.includes(title),
  )
  const hasSelection = restarts.length > 0
  const selected = new Set(hasSelection ? [...selectedChanges, ...restarts.map(({ index }) => index)] : [])
  const consequences = restartPlan?.consequences.slice(plan.consequences.length) ?? []
  const skippedKeys = new Set(
    steps.flatMap(step => (step.ref && !restarts.includes(step) ? refKey(step.ref) : [])),
  )
  return {
    ...{ notes, error, steps, selected, hasSelection },
    plan: restartPlan,
    consequences: consequences.flatMap(consequence => withoutSkipped(consequence, skippedKeys)),
    select: ({ title }, isSelected) =>
      setClearedTitles(titles => (isSelected ? titles.filter(other => other !== title) : [...titles, title])),
    forecast: useForecast(hasSelection ? restartPlan : null, selected, isFrozen),
  }
}
