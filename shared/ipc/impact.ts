import type { ObjectRef } from '#shared/kube/index.ts'
import { stateStream } from './define.ts'
import type { Forecast } from './forecast.ts'
import { noParams, z } from './schemas.ts'
import type { CrdReport } from './upgrade.ts'

export interface ImpactObject {
  readonly kind: string
  readonly ref: ObjectRef
}

/** One reason for an effect, such as a policy and its message. */
export interface ImpactCause {
  readonly source: string
  readonly message: string
  readonly count: number
  readonly examples: readonly ImpactObject[]
}

/** A predicted effect of a change, independent of the policy engine. */
export interface ImpactEffect {
  /** A stable identifier, such as `denied` or `uncovered`. */
  readonly id: string
  readonly severity: 'danger' | 'warning' | 'unknown' | 'info'
  /** A one-line summary, such as `Would deny 48 existing Deployments`. */
  readonly headline: string
  readonly count: number
  /** Sorted by `count`, highest first. */
  readonly causes: readonly ImpactCause[]
  readonly omittedCauses: number
  /**
   * `weakens`: something that was denied would be allowed. `evidence`: the details behind an entry of `breaks`.
   * Other effects are notes.
   */
  readonly section?: 'weakens' | 'resolves' | 'evidence'
  /** A planned object that causes the effect. */
  readonly origin?: ImpactObject | undefined
  /** A full report, which takes the role of `causes`. It adds nothing to the verdict. */
  readonly detail?: CrdReport
}

/** The predicted impact of a planned change on the rest of the cluster. */
export interface Impact extends Forecast {
  /** `none`: no impact check applies to the change. `pending`: still determining which checks apply. */
  readonly state: 'none' | 'pending' | 'running' | 'done'
  /** Existing objects evaluated so far, out of `total`. */
  readonly checked: number
  readonly total: number
  /** The most severe first. */
  readonly effects: readonly ImpactEffect[]
  /** Checks that could not run. If there are any, empty `effects` does not mean the change is safe. */
  readonly gaps: readonly string[]
  readonly assumptions: readonly string[]
}

export const impact = {
  /** The impact of the given steps of a plan. Runs until it is done or the stream is closed. */
  'impact.ofPlan': stateStream<Impact>()(
    z.strictObject({ plan: z.uuid(), steps: z.array(z.int()).max(100_000) }),
    noParams,
  ),
}
