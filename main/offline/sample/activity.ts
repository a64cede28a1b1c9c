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

const secondMs = 1000
const minuteMs = 60 * secondMs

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
  const runAfter = (delayMs: number, run: () => void): void => {
    const timer = clock.after(delayMs, () => {
      timers.delete(timer)
      run()
    })
    timers.add(timer)
  }
  const runEvery = (delayMs: number, run: (now: number) => void): void =>
    runAfter(delayMs, () => {
      run(clock.now())
      runEvery(delayMs, run)
    })
  const rollout = new RollingUpdate(store, isManaged)
  runEvery(10 * secondMs, now => renewNodeLeases(store, now))
  runEvery(15 * secondMs, () => updateAutoscalerMetrics(store, random))
  runEvery(15 * secondMs, now => updateMetrics(store, now))
  runEvery(45 * secondMs, now => recordCrash(store, now))
  const stepRollout = (): void => {
    const progress = rollout.step(clock.now())
    runAfter(progress === 'more' ? 2 * secondMs : 4 * minuteMs, stepRollout)
  }
  runAfter(25 * secondMs, stepRollout)
  return {
    stop: () => {
      for (const timer of timers) timer.cancel()
      timers.clear()
    },
  }
}
