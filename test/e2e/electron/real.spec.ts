import { expect, test } from '@playwright/test'
import { maxElectronMemoryMb } from '#main/platform/workers/spawn.ts'
import { electronBinary } from '../../../build/electron.ts'
import { startOnElectron } from '../../electron/real.ts'
import { openPods } from '../navigation.ts'
import { defineDesktopTests, quitCleanly } from './desktopTests.ts'

test.describe('real Electron', () => {
  const isRequired = process.env.GATEHOUSE_REQUIRE_ELECTRON === '1'
  test.skip(!isRequired && electronBinary() === null, 'the Electron binary has not been downloaded')
  defineDesktopTests(startOnElectron)

  test('keeps running when a worker runs out of memory at the maximum heap size', async () => {
    const desktop = await startOnElectron()
    const code = await desktop.evaluate((_electron, maxOldGenerationSizeMb) => {
      const { Worker } = process.getBuiltinModule('node:worker_threads')
      // Allocate in small chunks: one large allocation past the limit would crash the whole process.
      const script = 'const chunks = []; for (;;) chunks.push(new Array(10_000).fill(0))'
      const worker = new Worker(script, { eval: true, resourceLimits: { maxOldGenerationSizeMb } })
      return new Promise(resolve =>
        worker.once('error', error => resolve(Reflect.get(Object(error), 'code'))),
      )
    }, maxElectronMemoryMb)
    expect(code).toBe('ERR_WORKER_OUT_OF_MEMORY')
    await openPods(desktop.page)
    await expect(desktop.page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(3)).toBeVisible()
    await quitCleanly(desktop)
  })
})
