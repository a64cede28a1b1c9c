import type { Caveat } from '#renderer/components/view/CaveatChip.tsx'
import { toAssumption, toGap } from '#renderer/components/view/CaveatScope.tsx'

interface ForecastLimits {
  readonly notPredicted: readonly string[]
  readonly gaps: readonly string[]
  readonly assumptions?: readonly string[]
}

export function getForecastCaveats({
  notPredicted,
  gaps,
  assumptions = [],
}: ForecastLimits): readonly Caveat[] {
  return [
    ...gaps.map(toGap),
    ...(notPredicted.length === 0 ? [] : [toAssumption(`Never predicted: ${notPredicted.join(', ')}.`)]),
    ...assumptions.map(toAssumption),
  ]
}
