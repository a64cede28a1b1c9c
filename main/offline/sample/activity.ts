import type { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import { recordCrash, renewNodeLeases, updateAutoscalerMetrics } from './heartbeats.ts'
import { updateMetrics } from './metrics.ts'
import { RollingUpdate } from './rollout.ts'

/** A seeded mulberry32 generator of numbers in [0, 1). */
export function seededRandom(seed: number): () => number {
  let state = seed >>> 0
  return () => {
    state = (state + 0x6d2b79f5) >>> 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296
  }
}

export interface SampleActivity {
  stop(): void
}

export interface ActivityOptions {
  readonly seed?: number
  /** Whether a simulated controller manages the object. The scripted rollout skips such objects. */
  readonly isManaged?: (uid: string) => boolean
}

const second = 1000
const minute = 60 * second

/**
 * Simulates a live cluster: Lease renewals, a crash-looping Pod, varying load and a rollout every few
 * minutes. Deterministic for a given seed and clock.
 */
export function startSampleActivity(
  store: SnapshotStore,
  clock: Clock,
  { seed = 1, isManaged }: ActivityOptions = {},
): SampleActivity {
  const random = seededRandom(seed)
  const timers = new Set<Timer>()
  const after = (delayMs: number, run: () => void): void => {
    const timer = clock.after(delayMs, () => {
      timers.delete(timer)
      run()
    })
    timers.add(timer)
  }
  const every = (delayMs: number, run: (now: number) => void): void =>
    after(delayMs, () => {
      run(clock.now())
      every(delayMs, run)
    })
  const rollout = new RollingUpdate(store, isManaged)
  every(10 * second, now => renewNodeLeases(store, now))
  every(15 * second, () => updateAutoscalerMetrics(store, random))
  every(15 * second, now => updateMetrics(store, now))
  every(45 * second, now => recordCrash(store, now))
  const stepRollout = (): void => {
    const next = rollout.step(clock.now())
    after(next === 'more' ? 2 * second : 4 * minute, stepRollout)
  }
  after(25 * second, stepRollout)
  return {
    stop: () => {
      for (const timer of timers) timer.cancel()
      timers.clear()
    },
  }
}
