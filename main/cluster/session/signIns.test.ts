import { expect, test } from 'vitest'
import { TestClock } from '#test/support/session/index.ts'
import { SignIns } from './signIns.ts'

function runInTerminal(script: string, signal: AbortSignal) {
  const signIns = new SignIns(true)
  // The clock runs so slowly that its timers never fire during a test.
  const clock = new TestClock(0.001)
  const plugin = { context: 'test', command: process.execPath, args: ['-e', script], env: {} }
  return { signIns, clock, outcome: signIns.run({ ...plugin, isInteractive: false, clock, signal }) }
}

test.each([
  "process.kill(process.pid, 'SIGINT'); setInterval(() => {}, 1000)",
  'process.exit(130)',
  'process.exit(1)',
])('waits for a possible SIGINT before reporting the failure of the plugin script %j', async script => {
  const controller = new AbortController()
  const { signIns, clock, outcome } = runInTerminal(script, controller.signal)
  await expect.poll(() => clock.activeTimers).toBe(1)
  expect(signIns.running.get()).toHaveLength(1)
  controller.abort()
  await outcome
  expect(clock.activeTimers).toBe(0)
})

test('returns the output of a successful plugin without waiting', async () => {
  const { outcome } = runInTerminal("console.log('token')", new AbortController().signal)
  expect(await outcome).toMatchObject({ code: 0, stdout: 'token\n' })
})
