import { expect, it } from 'vitest'
import { formatResult } from './result.ts'

const repeat = (length: number, item: object): readonly object[] => Array.from({ length }, () => item)
const message = 'é"😀'.repeat(30)

it.each([1000, 1001, 7777, 200_000])(
  'keeps the totals, gaps and worst examples within %i bytes',
  maxBytes => {
    const findings = [...repeat(1500, { effect: 'warned', message }), { effect: 'denied', message }]
    const text = formatResult({ findings, gaps: ['Forbidden.'], totals: { objects: 2000 } }, maxBytes)
    const result = JSON.parse(text)
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(maxBytes)
    expect(Object.keys(result)).toEqual(['totals', 'counts', 'omittedItems', 'gaps', 'findings'])
    expect(result.counts.findings).toEqual({ total: 1501, warned: 1500, denied: 1 })
    expect(result.gaps).toEqual(['Forbidden.'])
    expect(result.findings[0].effect).toBe('denied')
    expect(result.findings.length + result.omittedItems['.findings']).toBe(1501)
  },
)

it('does not let a long list push out a later one', () => {
  const objects = repeat(20, { message })
  expect(JSON.parse(formatResult({ changes: repeat(5000, { message }), objects }, 200_000)).objects).toEqual(
    objects,
  )
})

it('drops the uneventful steps and the object of a trace before any trace', () => {
  const cause = { outcome: 'denied', message }
  const trace = {
    verdict: 'denied',
    steps: [...repeat(50, { outcome: 'passed', message }), cause],
    object: {},
  }
  expect(JSON.parse(formatResult({ traces: repeat(35, trace) }, 20_000))).toMatchObject({
    omittedItems: { '.traces[].steps': 1750, '.traces[].object': 35 },
    traces: repeat(35, { steps: [cause] }),
  })
})

it('keeps the verdict if nothing else fits', () => {
  const output = { verdict: 'denied', status: { message: message.repeat(100) } }
  expect(JSON.parse(formatResult(output, 1000))).toEqual({
    verdict: 'denied',
    counts: {},
    omittedItems: { '.status': 1 },
  })
})

it.each(['unknown', 'incomplete'])('counts and keeps an allowed workload whose Pods are %s', verdict => {
  const unknown = { verdict: 'allowed', pods: { verdict } }
  const traces = [...repeat(100, { verdict: 'allowed', pods: { verdict: 'allowed' } }), unknown]
  const result = JSON.parse(formatResult({ traces }, 1000))
  expect(result.counts.traces).toEqual({ total: 101, allowed: 101, podsUnknown: 1 })
  expect(result.traces[0]).toEqual(unknown)
})
