import type { LinkedObject } from '#shared/kinds/index.ts'
import { stateStream } from './define.ts'
import type { ClusterProblem } from './map.ts'
import { contextId, noParams, z } from './schemas.ts'

/** The planned change that leads to a problem. */
export interface BreakOrigin {
  readonly object: LinkedObject
  /** Field names and list indexes. A removed field is not in the manifest. Empty for the whole object. */
  readonly path: readonly (string | number)[]
  /** For example `spec.selector.app changed` or `Deleted`. It never contains a value. */
  readonly summary: string
}

/** One object on the way from a cause to its effect. */
export interface BreakStep {
  readonly object: LinkedObject
  /** For example `2 endpoints → 0` or `Fails every call`. */
  readonly status: string
}

/** A problem that the cluster does not have yet. */
export interface Break extends ClusterProblem {
  /** `later` means at the next Pod replacement, deploy or outage. */
  readonly when: 'now' | 'later'
  /** Null for a risk or an outage, and if no single change is responsible. */
  readonly origin: BreakOrigin | null
  /** From the cause to the effect. */
  readonly steps: readonly BreakStep[]
}

/** Something to know that is not a failure, such as a needed restart. */
export interface ForecastNote {
  readonly code: 'restart' | 'revert' | 'capacity' | 'expected' | 'interruption' | 'mutation'
  readonly object: LinkedObject
  readonly title: string
  readonly detail: string
}

export interface Forecast {
  /** `now` before `later`, then the most severe first. */
  readonly breaks: readonly Break[]
  /** Current problems whose cause the change repairs. */
  readonly resolves: readonly ClusterProblem[]
  readonly notes: readonly ForecastNote[]
  /** Noun phrases for what is never predicted, such as `image pulls`. They are not gaps. */
  readonly notPredicted: readonly string[]
}

export interface ForecastStatus {
  /** False until the first answer is final. Nothing may be shown as safe until then. */
  readonly complete: boolean
  /** What could not be checked. If there are any, an empty result does not mean that nothing breaks. */
  readonly gaps: readonly string[]
}

/** What works only until the next Pod replacement, deploy or outage. Current problems are left out. */
export interface Risks extends ForecastStatus, Pick<Forecast, 'notPredicted'> {
  readonly risks: readonly Break[]
}

export interface OutageForecast extends ForecastStatus, Pick<Forecast, 'notes' | 'notPredicted'> {
  /** The number of Pods that stop. */
  readonly podCount: number
  /** What fails before any Pod is replaced. */
  readonly during: readonly Break[]
  /** What still fails after the controllers have replaced every Pod that they can. */
  readonly lasting: readonly Break[]
  readonly recovery: 'recovers' | 'stuck' | 'unknown'
}

const nameSchema = z.string().min(1).max(253)

const outageTargetSchema = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('node'), name: nameSchema }),
  z.strictObject({
    type: z.literal('webhook'),
    phase: z.enum(['mutating', 'validating']),
    configuration: nameSchema,
    name: nameSchema,
  }),
])

export type OutageTarget = z.infer<typeof outageTargetSchema>

/** These streams send no dry runs. The forecast of a plan is part of `impact.ofPlan`. */
export const forecast = {
  'forecast.risks': stateStream<Risks>()(z.strictObject({ context: contextId }), noParams),
  'forecast.outage': stateStream<OutageForecast>()(
    z.strictObject({ context: contextId, target: outageTargetSchema }),
    noParams,
  ),
}
