import { expect, it, onTestFinished } from 'vitest'
import { TerminalOwnership } from './control.ts'

function createControl(windowName: string, isOwner: boolean, resizedWindows: string[]): TerminalOwnership {
  const control: TerminalOwnership = new TerminalOwnership('terminal-1', isOwner, () => {
    resizedWindows.push(windowName)
    control.notifyResized()
  })
  onTestFinished(() => control.close())
  return control
}

it('transfers ownership to the window that acquired it last, and resends its size if another window resized', async () => {
  const resizedWindows: string[] = []
  const first = createControl('first', true, resizedWindows)
  const second = createControl('second', false, resizedWindows)
  second.notifyResized()
  second.acquire()
  await expect.poll(() => [first.isOwner, second.isOwner]).toEqual([false, true])
  first.acquire()
  first.acquire()
  await expect.poll(() => [first.isOwner, second.isOwner]).toEqual([true, false])
  expect(resizedWindows).toEqual(['first'])
})
