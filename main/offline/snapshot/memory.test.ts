import { expect, it, onTestFinished, vi } from 'vitest'
import { getMemoryLimit } from './memory.ts'

vi.mock('node:os', () => ({ totalmem: () => 16e9, freemem: () => 100e6 }))

it.each([
  // Both 0 and 2 ** 64 mean that there is no container limit.
  [0, 8e9],
  [2 ** 64, 8e9],
  [2e9, 1e9],
])('returns half of the total or container memory when constrainedMemory() is %d', (limit, expected) => {
  const spy = vi.spyOn(process, 'constrainedMemory').mockReturnValue(limit)
  onTestFinished(() => spy.mockRestore())
  expect(getMemoryLimit()).toBe(expected)
})
