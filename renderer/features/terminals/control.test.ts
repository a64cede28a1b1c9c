import { expect, it, onTestFinished } from 'vitest'
import { TerminalControl } from './control.ts'

function screen(name: string, isHeld: boolean, sizesSent: string[]): TerminalControl {
  const control: TerminalControl = new TerminalControl('terminal-1', isHeld, () => {
    sizesSent.push(name)
    control.resized()
  })
  onTestFinished(() => control.close())
  return control
}

it('transfers ownership to the window in which the user typed last', async () => {
  const sizesSent: string[] = []
  const first = screen('first', true, sizesSent)
  const second = screen('second', false, sizesSent)
  second.resized()
  second.take()
  await expect.poll(() => [first.isHeld, second.isHeld]).toEqual([false, true])
  first.take()
  first.take()
  await expect.poll(() => [first.isHeld, second.isHeld]).toEqual([true, false])
  expect(sizesSent).toEqual(['first'])
})
