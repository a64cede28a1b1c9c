import { expect, it, vi } from 'vitest'
import { QuitGuard } from './quitGuard.ts'

function setup(platform: NodeJS.Platform, work: readonly string[]) {
  let response = Promise.withResolvers<boolean>()
  const confirm = vi.fn(() => response.promise)
  const quit = vi.fn()
  const respond = async (isConfirmed: boolean): Promise<void> => {
    response.resolve(isConfirmed)
    await response.promise
    response = Promise.withResolvers()
  }
  return { guard: new QuitGuard({ platform, activeWork: () => work, confirm, quit }), confirm, quit, respond }
}

it('quits without prompting when nothing is active', () => {
  const { guard, confirm } = setup('linux', [])
  expect([guard.requestQuit(), guard.isQuitting]).toEqual([true, true])
  expect(confirm).not.toHaveBeenCalled()
})

it('shows one prompt at a time, prompts again after Cancel, and quits after confirmation', async () => {
  const { guard, confirm, quit, respond } = setup('linux', ['Terminal'])
  expect([guard.requestQuit(), guard.requestQuit(), guard.canCloseLastWindow()]).toEqual([
    false,
    false,
    false,
  ])
  expect(confirm).toHaveBeenCalledExactlyOnceWith(['Terminal'])
  await respond(false)
  expect(quit).not.toHaveBeenCalled()
  expect(guard.requestQuit()).toBe(false)
  await respond(true)
  expect(quit).toHaveBeenCalledOnce()
  expect([guard.requestQuit(), guard.canCloseLastWindow()]).toEqual([true, true])
  expect(confirm).toHaveBeenCalledTimes(2)
})

it.each(['linux', 'win32'] as const)('treats closing the last window as quitting on %s', platform => {
  const busy = setup(platform, ['Terminal'])
  expect(busy.guard.canCloseLastWindow()).toBe(false)
  expect(busy.confirm).toHaveBeenCalledOnce()
  const idle = setup(platform, [])
  expect(idle.guard.canCloseLastWindow()).toBe(true)
  idle.guard.allWindowsClosed()
  expect(idle.quit).toHaveBeenCalledOnce()
})

it('keeps running without windows on macOS, and still asks before quitting', () => {
  const { guard, confirm, quit } = setup('darwin', ['Terminal'])
  expect(guard.canCloseLastWindow()).toBe(true)
  guard.allWindowsClosed()
  expect(confirm).not.toHaveBeenCalled()
  expect(quit).not.toHaveBeenCalled()
  expect(guard.requestQuit()).toBe(false)
})

it('allows a shutdown while the prompt is open', () => {
  const { guard, quit } = setup('linux', ['Terminal'])
  guard.requestQuit()
  guard.forceQuit()
  expect(quit).toHaveBeenCalledOnce()
  expect(guard.requestQuit()).toBe(true)
})
