import { expect, it } from 'vitest'
import { step, trace } from '#test/support/admission/trace.ts'
import { findOffendingFields, mapField } from './fields.ts'
import { diffTrace, foldLines, getLineMarks } from './objectDiff.ts'

const web = { name: 'web', image: 'web:latest' }
const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [web] } }
const cronJob = { apiVersion: 'batch/v1', kind: 'CronJob', spec: { jobTemplate: { spec: { template } } } }
const submitted = { apiVersion: 'v1', kind: 'Pod', ...template }
const sidecar = { name: 'proxy', image: 'proxy:1' }
const mutated = { ...submitted, spec: { containers: [sidecar, web], initContainers: [sidecar] } }
const podTrace = trace({ objects: [submitted, mutated] })
// The step's policy is named `limits` by default.
const denial = step({ outcome: 'denied' })

it('extracts field paths from validation errors, before and after a dry run', () => {
  const status = { code: 422, reason: 'Invalid', message: '' }
  const causes = [
    { message: '', field: 'spec.containers[0].resources.limits[nvidia.com/gpu]' },
    { message: '' },
  ]
  const predicted = { ...denial, status: { ...status, causes } }
  const path = ['spec', 'containers', 0, 'resources', 'limits', 'nvidia.com/gpu']
  expect(findOffendingFields({ step: predicted, predicted: null })).toEqual([path])
  expect(findOffendingFields({ step: { ...denial, status }, predicted })).toEqual([path])
  expect(findOffendingFields({ step: step(), predicted })).toEqual([])
})

it.each([
  [['spec', 'containers', 1, 'image'], 'spec.jobTemplate.spec.template.spec.containers.0.image'],
  [['metadata', 'labels', 'team'], 'spec.jobTemplate.spec.template.metadata.labels.team'],
  [['spec', 'containers', 0, 'image'], undefined],
  [['spec', 'initContainers', 0, 'image'], undefined],
])('maps the Pod field %j to the template, except in injected containers', (path, expected) => {
  expect(mapField(path, podTrace, trace({ objects: [cronJob], pods: podTrace }), cronJob)?.join('.')).toBe(
    expected,
  )
})

it('marks the line of a field, or the parent of a missing field', () => {
  const lines = diffTrace([submitted, mutated], [{ index: 0, before: 0, after: 1 }])
  const paths = [
    ['spec', 'containers', 1, 'image'],
    ['metadata', 'labels', 'team'],
  ]
  const marked = getLineMarks(
    lines,
    mutated,
    paths.map(path => ({ path, step: denial })),
  )
  expect([...marked].map(([index, { label }]) => [lines[index]?.text.replace(/^[ -]+/, ''), label])).toEqual([
    ['image: web:latest', 'limits'],
    ['labels:', 'no team · limits'],
  ])
})

it('does not fold the parent keys of a line that matches the predicate', () => {
  const object = { spec: { args: [...'abcdefghij'] } }
  const ranges = foldLines(diffTrace([object], []), ({ text }) => text.endsWith('- j'))
  expect(ranges.map(({ type, from, to }) => `${type} ${from}-${to}`)).toEqual([
    'lines 0-2',
    'fold 2-9',
    'lines 9-12',
  ])
})
