import { expect, it } from 'vitest'
import { OutputFlow } from './outputFlow.ts'

function setup() {
  const written: string[] = []
  const writeCallbacks: (() => void)[] = []
  const throttleStates: boolean[] = []
  const output = new OutputFlow({
    write: (text, done) => {
      written.push(text)
      writeCallbacks.push(done)
    },
    setThrottled: isThrottled => throttleStates.push(isThrottled),
  })
  const push = (offset: number, text: string) =>
    output.push({ from: offset, bytes: new TextEncoder().encode(text), skipped: 0, isEnded: false })
  return { output, written, writeCallbacks, throttleStates, push }
}

it('skips replayed output when the stream reopens', () => {
  const { push, written } = setup()
  expect(push(0, 'abc')).toBe(true)
  expect(push(0, 'abc')).toBe(false)
  expect(push(1, 'bcde')).toBe(true)
  expect(written.join('')).toBe('abcde')
})

it('reports omitted output', () => {
  const { push, written } = setup()
  push(0, 'a')
  push(2001, 'b')
  expect(written.join('')).toBe('a\u0018\u001b[0m\r\n… 2 kB of output omitted …\r\nb')
})

it('throttles the stream while rendering lags or the terminal is hidden', () => {
  const { push, writeCallbacks, throttleStates, output } = setup()
  push(0, 'x'.repeat(300 * 1024))
  expect(throttleStates.at(-1)).toBe(true)
  writeCallbacks.shift()?.()
  expect(throttleStates.at(-1)).toBe(false)
  output.setHidden(true)
  expect(throttleStates.at(-1)).toBe(true)
})
