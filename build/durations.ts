import { appendFileSync, mkdirSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { TestCase, TestResult } from '@playwright/test/reporter'
import type { TestModule } from 'vitest/node'
import { root } from './root.ts'

/** A Vitest and Playwright reporter that appends each test file's duration to test-results/durations.tsv. */
export default class DurationReporter {
  readonly #durationsMs = new Map<string, number>()

  /** Vitest. Includes imports and hooks. */
  onTestModuleEnd(module: TestModule): void {
    const { collectDuration, duration } = module.diagnostic()
    this.#add(module.moduleId, collectDuration + duration)
  }

  /** Playwright. Excludes `beforeAll` hooks and worker fixtures. */
  onTestEnd(test: TestCase, { duration }: TestResult): void {
    const [, , specFile = ''] = test.titlePath()
    this.#add(join(root, 'test/e2e', specFile), duration)
  }

  /** Vitest. */
  onTestRunEnd(): void {
    this.onEnd()
  }

  /** Playwright. */
  onEnd(): void {
    const lines = [...this.#durationsMs].map(([file, ms]) => `${(ms / 1000).toFixed(1)}\t${file}\n`)
    mkdirSync(join(root, 'test-results'), { recursive: true })
    appendFileSync(join(root, 'test-results/durations.tsv'), lines.join(''))
  }

  #add(path: string, ms: number): void {
    const file = relative(root, path)
    this.#durationsMs.set(file, (this.#durationsMs.get(file) ?? 0) + ms)
  }
}
