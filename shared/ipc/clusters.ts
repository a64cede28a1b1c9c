import { stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

/** One figure of the Clusters page. */
export interface ClusterCount {
  /** Null while loading. A lower bound if there are gaps. */
  readonly count: number | null
  /** Absent if the count is neither good nor bad. */
  readonly tone?: 'good' | 'warning' | 'bad' | 'unknown' | undefined
  /** Shown after the count, such as `of 30`. */
  readonly note?: string
  /** What could not be read, or is out of date. */
  readonly gaps: readonly string[]
}

export interface ClusterSummary {
  readonly findings: ClusterCount
  readonly enforcedPolicies: ClusterCount
  /** For the next minor version. */
  readonly upgradeBlockers: ClusterCount
  /** When the upgrade and CRD checks ran, in milliseconds since the epoch. Null until they finish. */
  readonly checkedAt: number | null
}

export const clusters = {
  /** Reuses recent upgrade and CRD checks, unless they ran before `checkedAfter`. */
  'clusters.summary': stateStream<ClusterSummary>()(
    z.strictObject({ context: contextId, checkedAfter: z.number() }),
    noParams,
  ),
}
