import { type ForecastDependencies, watchChangeForecast } from '#main/cluster/forecast/index.ts'
import { mapStream } from '#main/cluster/live/index.ts'
import type { Impact } from '#shared/ipc/index.ts'
import { describeUnpreviewed, type ImpactPredictor, noImpact } from './predictor.ts'

/** Predicts what a plan breaks among workloads, Services, routes and API extensions. */
export function createForecastPredictor(deps: ForecastDependencies): ImpactPredictor {
  return ({ context, isSnapshot, overlay, unpreviewed }, notify) => {
    if (overlay.changes.length === 0 && unpreviewed.length === 0) return null
    // A request with an unknown result may fix any denial.
    const sendsDryRuns = !isSnapshot && unpreviewed.length === 0
    return mapStream(
      watchChangeForecast(deps, context, overlay, sendsDryRuns, notify),
      ({ complete, gaps, ...forecast }): Impact => ({
        ...noImpact,
        ...forecast,
        state: complete ? 'done' : 'running',
        gaps: [...unpreviewed.map(describeUnpreviewed), ...gaps],
      }),
    )
  }
}
