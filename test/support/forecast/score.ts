/** Compares forecasts with the oracle. */
import { type Case, isSameObject, type Reference } from './case.ts'
import { findExclusion } from './exclusions.ts'

/** The scored fields of `gatehouse plan -o json`. */
export interface Forecast {
  readonly breaks: readonly {
    readonly when: 'now' | 'later'
    readonly title?: string
    readonly detail?: string
    readonly cause: Reference
    readonly chain: readonly Reference[]
    readonly affects: readonly Reference[]
  }[]
  readonly rejections: readonly unknown[]
  readonly incomplete: readonly unknown[]
}

export interface Result extends Case {
  readonly forecast?: Forecast | undefined
}

export type Score = 'harm named' | 'harm missed' | 'false alarm' | 'no alarm'

/** Returns `harmful`, `harmless`, `unsettled` or an excluded class. */
export function classify({ change, harms }: Case): string {
  if (harms === null) return 'unsettled'
  return findExclusion(change, harms) ?? (harms.length > 0 ? 'harmful' : 'harmless')
}

/** Returns undefined for a case that is excluded or has no forecast. */
export function score(result: Result): Score | undefined {
  const { change, forecast, harms } = result
  if (!forecast || !harms || findExclusion(change, harms)) return undefined
  // The API server accepted the change, so a predicted rejection is wrong too.
  if (harms.length === 0)
    return forecast.breaks.length + forecast.rejections.length > 0 ? 'false alarm' : 'no alarm'
  const named = forecast.breaks.flatMap(({ cause, chain, affects }) => [cause, ...chain, ...affects])
  return harms.some(harm => named.some(item => isSameObject(item, harm.object)))
    ? 'harm named'
    : 'harm missed'
}

/** Counts the cases of each class and score. */
export function summarize(results: readonly Result[]): Readonly<Record<string, number>> {
  const labels = results.flatMap(result => [
    classify(result),
    score(result),
    result.forecast?.incomplete.length ? 'incomplete forecast' : undefined,
  ])
  const counts: Record<string, number> = {}
  for (const label of labels.sort()) if (label) counts[label] = (counts[label] ?? 0) + 1
  return counts
}
