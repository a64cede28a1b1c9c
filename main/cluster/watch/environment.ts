import type { Clock } from '#shared/async/index.ts'
import type { DeliveryMonitor } from './delivery.ts'
import type { Heartbeat } from './heartbeat.ts'
import type { Slicer } from './slicer.ts'

/** Messages must never include object content. */
export type WatchLog = (level: 'info' | 'warn' | 'error', message: string, error?: unknown) => void

/** Dependencies shared by all reflectors of a context. */
export interface WatchEnvironment {
  readonly clock: Clock
  /** Returns numbers in [0, 1). */
  readonly random: () => number
  readonly log: WatchLog
  readonly slicer: Slicer
  readonly heartbeat: Heartbeat
  readonly delivery: DeliveryMonitor
}
