import type { TimeSlicer } from '#main/platform/workers/timeSlicer.ts'
import type { Clock } from '#shared/async/index.ts'
import type { BufferingDetector } from './bufferingDetector.ts'
import type { Heartbeat } from './heartbeat.ts'

/** Messages must never include object content. */
export type WatchLog = (level: 'info' | 'warn' | 'error', message: string, error?: unknown) => void

/** Dependencies shared by all reflectors of a context. */
export interface WatchDependencies {
  readonly clock: Clock
  /** Returns numbers in [0, 1). */
  readonly random: () => number
  readonly log: WatchLog
  readonly timeSlicer: TimeSlicer
  readonly heartbeat: Heartbeat
  readonly buffering: BufferingDetector
}
