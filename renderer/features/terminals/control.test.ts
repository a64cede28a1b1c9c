import { expect, it, onTestFinished } from 'vitest'
import { TerminalControl } from './control.ts'

function createControl(name: string, isOwner: boolean, sizeSenders: string[]): TerminalControl {
  const control: TerminalControl = new TerminalControl('terminal-1', isOwner, () => {
    sizeSenders.push(name)
    control.notifyResized()
  })
  onTestFinished(() => control.close())
  return control
}

it('transfers ownership to the window that acquired it last, and resends its size if another window resized', async () => {
  const sizeSenders: string[] = []
  const first = createControl('first', true, sizeSenders)
  const second = createControl('second', false, sizeSenders)
  second.notifyResized()
  second.acquire()
  await expect.poll(() => [first.isOwner, second.isOwner]).toEqual([false, true])
  first.acquire()
  first.acquire()
  await expect.poll(() => [first.isOwner, second.isOwner]).toEqual([true, false])
  expect(sizeSenders).toEqual(['first'])
})
