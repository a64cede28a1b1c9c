import { type TextCaveat, toAssumption, toGap } from '#renderer/components/view/CaveatScope.tsx'

interface ForecastLimits {
  readonly notPredicted: readonly string[]
  readonly gaps: readonly string[]
  readonly assumptions?: readonly string[]
}

export function getForecastCaveats({ notPredicted, gaps, assumptions = [] }: ForecastLimits): readonly TextCaveat[] {
  return [
    ...gaps.map(toGap),
    ...(notPredicted.length === 0 ? [] : [toAssumption(`Never predicted: ${notPredicted.join(', ')}.`)]),
    ...assumptions.map(toAssumption),
  ]
}
