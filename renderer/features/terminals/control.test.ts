import { expect, it, onTestFinished } from 'vitest'
import { TerminalControl } from './control.ts'

function createControl(name: string, isOwner: boolean, sizesSent: string[]): TerminalControl {
  const control: TerminalControl = new TerminalControl('terminal-1', isOwner, () => {
    sizesSent.push(name)
    control.notifyResized()
  })
  onTestFinished(() => control.close())
  return control
}

it('transfers ownership to the window in which the user typed last', async () => {
  const sizesSent: string[] = []
  const first = createControl('first', true, sizesSent)
  const second = createControl('second', false, sizesSent)
  second.notifyResized()
  second.acquire()
  await expect.poll(() => [first.isOwner, second.isOwner]).toEqual([false, true])
  first.acquire()
  first.acquire()
  await expect.poll(() => [first.isOwner, second.isOwner]).toEqual([true, false])
  expect(sizesSent).toEqual(['first'])
})
