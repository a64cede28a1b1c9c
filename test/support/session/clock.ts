import { type Clock, systemClock } from '#shared/async/index.ts'

/** A clock whose timers run `speed` times faster and whose time can be advanced. */
export class TestClock implements Clock {
  /** Milliseconds added to `now()`. */
  dateOffset = 0
  #passed = 0
  running = 0
  readonly #speed: number

  constructor(speed = 1) {
    this.#speed = speed
  }

  now(): number {
    return Date.now() + this.dateOffset
  }

  elapsed(): number {
    return performance.now() + this.#passed
  }

  /** Advances the reported time without firing timers early. */
  pass(milliseconds: number): void {
    this.dateOffset += milliseconds
    this.#passed += milliseconds
  }

  after(milliseconds: number, run: () => void): { cancel(): void } {
    this.running++
    let isRunning = true
    const end = (): void => {
      if (isRunning) this.running--
      isRunning = false
    }
    const timer = systemClock.after(milliseconds / this.#speed, () => {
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
