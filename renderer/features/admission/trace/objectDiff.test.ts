import { describe, expect, it } from 'vitest'
import { type DiffLine, diffStep, diffTrace, foldLines, getMutatingSteps } from './objectDiff.ts'

const formatLines = (lines: readonly DiffLine[]) =>
  lines.map(
    ({ kind, text, step }) =>
      `${{ same: ' ', added: '+', removed: '-' }[kind]}${text}${step === null ? '' : ` #${step}`}`,
  )

const submitted = {
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'web', image: 'web:1' }] },
}
const labeled = { ...submitted, metadata: { name: 'web', labels: { team: 'shop' } } }
const injected = {
  ...labeled,
  spec: {
    containers: [
      { name: 'proxy', image: 'p' },
      { name: 'web', image: 'web:1' },
    ],
  },
}
const retagged = {
  ...injected,
  spec: {
    containers: [
      { name: 'proxy', image: 'p:2' },
      { name: 'web', image: 'web:2' },
    ],
  },
}
const versions = [submitted, labeled, injected, retagged]
/** `index` is the trace step. `before` and `after` are indices into `versions`. */
const changes = [
  { index: 2, before: 0, after: 1 },
  { index: 5, before: 1, after: 2 },
  { index: 6, before: 2, after: 3 },
]

describe('the diff of a traced object', () => {
  it('attributes each line to its step, even after the line moves', () => {
    expect(formatLines(diffTrace(versions, changes))).toEqual([
      ' kind: Pod',
      ' metadata:',
      '+  labels: #2',
      '+    team: shop #2',
      '   name: web',
      ' spec:',
      '   containers:',
      '+  - image: p:2 #6',
      '+    name: proxy #5',
      '-  - image: web:1 #6',
      '+  - image: web:2 #6',
      '     name: web',
    ])
  })

  it('can show the changes of one step', () => {
    expect(formatLines(diffStep(versions, changes[2]!)).filter(line => line[0] !== ' ')).toEqual([
      '-  - image: p #6',
      '+  - image: p:2 #6',
      '-  - image: web:1 #6',
      '+  - image: web:2 #6',
    ])
  })

  it('shows an unchanged object, and nothing without an object', () => {
    expect(formatLines(diffTrace([{ a: 1 }], []))).toEqual([' a: 1'])
    expect(diffTrace([null], [])).toEqual([])
    expect(diffTrace([], [])).toEqual([])
  })

  it('does not throw if an object version is missing', () => {
    expect(() => diffTrace([submitted], [{ index: 0, before: 0, after: 9 }])).not.toThrow()
  })
})

it('omits steps that change nothing', () => {
  const step = {
    phase: 'mutatingPolicy',
    kind: '',
    name: '',
    round: 0,
    outcome: 'passed',
    certainty: 'predicted',
    reason: '',
  } as const
  expect(getMutatingSteps([step, { ...step, change: { before: 0, after: 1 } }])).toEqual([
    { index: 1, before: 0, after: 1 },
  ])
})

it('folds unchanged lines, except near a change and in short runs', () => {
  const line = (kind: DiffLine['kind']): DiffLine => ({ kind, text: '', step: null })
  const same = Array.from({ length: 8 }, () => line('same'))
  expect(foldLines([...same, line('added'), line('same'), line('same'), line('same')])).toEqual([
    { type: 'fold', from: 0, to: 6 },
    { type: 'lines', from: 6, to: 12 },
  ])
})
