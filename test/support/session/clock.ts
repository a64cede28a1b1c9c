import { type Clock, systemClock } from '#shared/async/index.ts'

/** A clock whose timers go `speed` times as fast, and whose date and time can be moved. */
export class TestClock implements Clock {
  /** Milliseconds added to the date. */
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

  /** Time goes by; timers do not go off earlier. */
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
