import { expect, it, vi } from 'vitest'
import { LayoutGuard } from './layoutGuard.ts'

/** Creates a guard and reports each settings problem to it in order. `undefined` means no problem. */
function createGuard(...reasons: (string | undefined)[]) {
  const cancel = vi.fn()
  const read = vi.fn((_onRead: () => void) => cancel)
  const guard = new LayoutGuard(read)
  for (const reason of reasons) guard.onProblemChange(reason)
  return { guard, read, cancel }
}

it.each([
  ['WritesBlocked', undefined],
  ['WritesBlocked', 'InvalidValues'],
  ['InvalidValues', undefined],
])('rereads the layout before saving when the settings problem changes from %s to %s', (before, after) => {
  const { guard, read } = createGuard(before, after)
  expect(guard.canSave).toBe(false)
  read.mock.lastCall?.[0]()
  expect(guard.canSave).toBe(true)
})

it('keeps saving while the settings file is readable', () => {
  const { guard, read } = createGuard(undefined, 'NotSaved', undefined, 'InvalidValues')
  expect(guard.canSave).toBe(true)
  expect(read).not.toHaveBeenCalled()
})

it('cancels the read if the settings file becomes unreadable again', () => {
  const { guard, cancel } = createGuard('WritesBlocked', undefined, 'WritesBlocked')
  expect(cancel).toHaveBeenCalledOnce()
  expect(guard.canSave).toBe(false)
})
