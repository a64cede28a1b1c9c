import { useState } from 'react'
import { useLastLoaded } from '#renderer/components/ui/index.ts'
import { useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { type Impact, isCrdUpdate, type Plan } from '#shared/ipc/index.ts'

export interface ForecastState {
  readonly impact: Impact | null
  readonly error: AppErrorBody | null
  /** False if no step is selected, or if the steps change no object. */
  readonly isApplicable: boolean
  /** True until the forecast of these steps finishes, fails or is skipped. */
  readonly isWaiting: boolean
  readonly skip: () => void
}

/**
 * The live forecast of the selected steps.
 * @param isFrozen closes the stream and keeps its last value, because a run changes the cluster that it reads
 */
export function useForecast(
  plan: Plan | null,
  selected: ReadonlySet<number>,
  isFrozen = false,
): ForecastState {
  // Snapshots and read-only contexts reject every step, but the forecast needs no write access.
  const isReadOnly = useContextEntry(plan?.context ?? '')?.origin === 'snapshot' || plan?.isReadOnly
  const steps = (plan?.steps ?? [])
    .filter(
      step => isReadOnly || selected.has(step.index) || (step.problem !== undefined && isCrdUpdate(step)),
    )
    .map(({ index }) => index)
  const stream = useStream(
    'impact.ofPlan',
    plan === null || steps.length === 0 || isFrozen ? null : { plan: plan.id, steps },
  )
  const { value: impact, error } = useLastLoaded(isFrozen ? null : stream) ?? stream
  const isApplicable = steps.length > 0 && impact?.state !== 'none'
  // A busy cluster can restart a finished forecast, which must not disable Apply again.
  const key = `${plan?.id} ${steps}`
  const [releasedKey, setReleasedKey] = useState<string | null>(null)
  const isReleased = releasedKey === key || error !== null || impact?.state === 'done'
  const nextKey = isReleased ? key : null
  if (releasedKey !== nextKey) setReleasedKey(nextKey)
  const isWaiting = isApplicable && !isReleased
  // Keeping the last result in place stops the list of steps from moving under the pointer.
  const previous = useLastLoaded(impact?.state === 'done' ? impact : null)
  return {
    impact: isWaiting && previous !== null ? { ...previous, state: 'pending' } : impact,
    error,
    isApplicable,
    isWaiting,
    skip: () => setReleasedKey(key),
  }
}
