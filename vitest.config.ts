import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

/** The longest file begins first: what is left over at the end would run alone. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files)
    const isLongest = ({ moduleId }: TestSpecification): boolean => moduleId.endsWith('/soak.test.ts')
    return [...sorted.filter(isLongest), ...sorted.filter(file => !isLongest(file))]
  }
}

export default defineConfig({
  test: {
    projects: [
      {
        test: {
          name: 'unit',
          include: ['{main,renderer,shared,preload,build,test/compat}/**/*.test.{ts,tsx}'],
          testTimeout: 20_000,
          // Many wait for sockets and timers: three workers keep two cores busy.
          maxWorkers: 3,
        },
      },
      {
        test: {
          name: 'live',
          include: ['test/{live,cluster}/**/*.test.ts'],
          testTimeout: 120_000,
          // See docs/decisions/0010-second-try.md.
          retry: process.env.CI ? 1 : 0,
          hookTimeout: 180_000,
          // Three control planes at a time: they wait more than they compute.
          maxWorkers: 3,
        },
      },
    ],
    reporters: ['default'],
    sequence: { sequencer: LongestFirst },
  },
})
