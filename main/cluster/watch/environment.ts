import type { Clock } from '#shared/async/index.ts'
import type { Delivery } from './delivery.ts'
import type { Pulse } from './pulse.ts'
import type { Slicer } from './slicer.ts'

/** A note for the log: what happened, and to which watch. Never holds content of objects. */
export type WatchLog = (level: 'info' | 'warn' | 'error', message: string, error?: unknown) => void

/** What all reflectors of a context share. */
export interface WatchEnvironment {
  readonly clock: Clock
  /** Numbers in [0, 1). */
  readonly random: () => number
  readonly log: WatchLog
  readonly slicer: Slicer
  readonly pulse: Pulse
  readonly delivery: Delivery
}
