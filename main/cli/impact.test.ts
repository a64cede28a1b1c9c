import { afterEach, expect, test, vi } from 'vitest'
import { noImpact } from '#main/features/writes/predictor.ts'
import type { Impact, Plan } from '#shared/ipc/index.ts'
import { printImpact } from './impact.ts'
import type { OpenedSource } from './session.ts'

const plan = { id: 'p', steps: [{ index: 0, isUnchanged: false }] } as unknown as Plan

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

async function captureOutput(
  getImpact: () => Impact,
  signal = new AbortController().signal,
): Promise<unknown[]> {
  vi.useFakeTimers()
  const error = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  const handlers = { 'impact.ofPlan': () => ({ nextValue: getImpact, close: () => undefined }) }
  await Promise.all([
    printImpact({ engine: { handlers }, signal } as unknown as OpenedSource, plan),
    vi.runAllTimersAsync(),
  ])
  return error.mock.calls.flat().filter(line => line !== 'Checking impact…')
}

test('prints nothing for an unrelated change', async () => {
  expect(await captureOutput(() => noImpact)).toEqual([])
})

test('prints the first three causes and the first gap, each as one escaped line', async () => {
  const causes = ['a\nb\u001b[2J', 'c', 'd', 'e'].map(message => ({
    source: 'Policy p',
    message,
    count: 1,
    examples: [],
  }))
  const effects = [
    { id: 'denied', severity: 'danger', headline: 'Would deny 6 Pods', count: 6, causes, omittedCauses: 2 },
  ] as const
  const lines = await captureOutput(() => ({ ...noImpact, state: 'done', effects, gaps: ['One.', 'Two.'] }))
  expect(lines).toEqual([
    'danger: Would deny 6 Pods',
    expect.stringMatching(/^ {2}Policy p: a b.+\[2J$/),
    '  Policy p: c',
    '  Policy p: d',
    '  and 3 more',
    'note: The impact check is incomplete. One. (and 1 more reason)',
  ])
  expect(lines.join()).not.toContain('\u001b')
})

test.each(['pending', 'running'] as const)('stops waiting for a check that stays %s', async state => {
  expect(await captureOutput(() => ({ ...noImpact, state }))).toEqual([expect.stringContaining('timed out')])
})

test('reports a failed check without failing the command', async () => {
  const fail = (): never => {
    throw new Error('The worker stopped.')
  }
  expect(await captureOutput(fail)).toEqual(['note: The impact is unknown. The worker stopped.'])
})

test('rejects with the abort reason after SIGINT', async () => {
  await expect(captureOutput(() => noImpact, AbortSignal.abort('SIGINT'))).rejects.toBe('SIGINT')
})
