import { type Clock, systemClock } from '#shared/async/index.ts'

/** A clock whose timers run `speed` times faster and whose time can be advanced. */
export class TestClock implements Clock {
  /** Milliseconds added to `now()`. */
  dateOffset = 0
  #elapsedOffset = 0
  activeTimers = 0
  readonly #speed: number

  constructor(speed = 1) {
    this.#speed = speed
  }

  now(): number {
    return Date.now() + this.dateOffset
  }

  elapsed(): number {
    return performance.now() + this.#elapsedOffset
  }

  /** Advances the reported time without firing timers early. */
  advance(ms: number): void {
    this.dateOffset += ms
    this.#elapsedOffset += ms
  }

  after(ms: number, run: () => void): { cancel(): void } {
    this.activeTimers++
    let isRunning = true
    const end = (): void => {
      if (isRunning) this.activeTimers--
      isRunning = false
    }
    const timer = systemClock.after(ms / this.#speed, () => {
      end()
      run()
    })
    return {
      cancel: () => {
        end()
        timer.cancel()
      },
    }
  }
}
