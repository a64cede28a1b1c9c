import { expect, test } from 'vitest'
import { runSteps, type Steps } from '#shared/async/index.ts'
import { TimeSlicer } from './timeSlicer.ts'

function* sum(stepCount: number, onStep: () => void): Steps<number> {
  let result = 0
  for (let step = 0; step < stepCount; step++) {
    onStep()
    result += step
    yield
  }
  return result
}
function busyWait(): void {
  const end = performance.now() + 2
  while (performance.now() < end);
}

test('yields to the event loop during long work and returns the same result as runSteps', async () => {
  let ticks = 0
  const tick = (): void => {
    ticks++
    immediate = setImmediate(tick)
  }
  let immediate = setImmediate(tick)
  expect(await new TimeSlicer(3).run(sum(20, busyWait))).toBe(190)
  clearImmediate(immediate)
  expect(ticks).toBeGreaterThanOrEqual(9)
  expect(runSteps(sum(20, () => undefined))).toBe(190)
})

test('does not yield to the event loop if there are no steps', async () => {
  let hasYielded = false
  const immediate = setImmediate(() => {
    hasYielded = true
  })
  expect(await new TimeSlicer(3).run(sum(0, busyWait))).toBe(0)
  expect(hasYielded).toBe(false)
  clearImmediate(immediate)
})
