import { expect, it } from 'vitest'
import { findTargetWindow, type RoutedWindow, SignInRouter } from './routing.ts'

const home = { context: null }
const prod = { context: { id: '/home/ada/config#prod', name: 'prod' } }
const dev = { context: { id: '/home/ada/config#dev', name: 'dev' } }

it.each([
  ['#/c/prod/policies', prod],
  ['#/c/%2Fhome%2Fada%2Fconfig%23dev', dev],
  ['#/c/staging', home],
  ['#/settings', home],
])('opens %s in the window of its context, or else in the front window', (route, window) => {
  expect(findTargetWindow({ type: 'link', route }, [home, prod, dev])).toBe(window)
})

it('routes commands and files to the front window, if there is one', () => {
  expect(findTargetWindow({ type: 'command', command: 'palette' }, [dev, prod])).toBe(dev)
  expect(findTargetWindow({ type: 'files', paths: ['/a'], contentType: 'objects' }, [dev, prod])).toBe(dev)
  expect(findTargetWindow({ type: 'link', route: '#/c/prod' }, [])).toBeUndefined()
})

it('shows a sign-in prompt in the window that started it and in windows that show its context', () => {
  const router = new SignInRouter<RoutedWindow>()
  const signIn = { id: 1, context: prod.context.id, command: 'login', isInteractive: true, output: [] }
  const getPromptedWindows = (windows: readonly RoutedWindow[]) =>
    [...router.route([signIn], windows)].flatMap(([window, prompts]) => (prompts.length > 0 ? [window] : []))
  expect(getPromptedWindows([])).toEqual([])
  expect(getPromptedWindows([home, dev, prod])).toEqual([home, prod])
  expect(getPromptedWindows([dev, home, prod])).toEqual([home, prod])
  // The window in which the sign-in started was closed.
  expect(getPromptedWindows([dev])).toEqual([dev])
})
