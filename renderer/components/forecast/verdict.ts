import type { Tone } from '#renderer/components/ui/index.ts'
import type { Impact, OutageForecast } from '#shared/ipc/index.ts'
import { countConcerns } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'

export interface Verdict {
  readonly tone: Tone
  readonly text: string
}

export const failedVerdict: Verdict = { tone: 'unknown', text: 'Forecast failed' }
const runningVerdict: Verdict = { tone: 'unknown', text: 'Checking what would break…' }

/** Only a finished forecast without gaps says that nothing breaks, and only of a plan that destroys nothing. */
export function getPlanVerdict(
  impact: Pick<Impact, 'state' | 'breaks' | 'effects' | 'notes' | 'gaps'> | null,
  dangerCount = 0,
): Verdict {
  if (impact?.state !== 'done') return runningVerdict
  const { breaks, effects, gaps } = impact
  const nowCount = breaks.filter(({ when }) => when === 'now').length
  const laterCount = breaks.length - nowCount
  if (nowCount > 0 && laterCount > 0)
    return { tone: 'bad', text: `Causes ${pluralize(nowCount, 'problem')} now and ${laterCount} later` }
  if (nowCount > 0) return { tone: 'bad', text: `Causes ${pluralize(nowCount, 'problem')}` }
  if (laterCount > 0) return { tone: 'warning', text: `Causes ${pluralize(laterCount, 'problem')} later` }
  if (gaps.length > 0 || effects.some(({ severity }) => severity === 'unknown'))
    return { tone: 'unknown', text: 'Forecast incomplete' }
  const concernCount = countConcerns(impact) + dangerCount
  if (concernCount > 0) return { tone: 'warning', text: `${pluralize(concernCount, 'effect')} to review` }
  return { tone: 'good', text: 'Nothing is predicted to break' }
}

export function getOutageVerdict(
  outage: Pick<OutageForecast, 'complete' | 'recovery' | 'gaps'> | null,
): Verdict {
  if (!outage?.complete) return runningVerdict
  if (outage.recovery === 'stuck') return { tone: 'bad', text: 'Would not recover on its own' }
  if (outage.recovery === 'unknown') return { tone: 'unknown', text: 'Recovery unknown' }
  if (outage.gaps.length > 0) return { tone: 'unknown', text: 'May recover, but the forecast is incomplete' }
  return { tone: 'good', text: 'Would recover on its own' }
}
