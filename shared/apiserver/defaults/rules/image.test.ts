import { expect, it } from 'vitest'
import { reportBudget } from '#test/support/budget.ts'
import { getDefaultPullPolicy } from './image.ts'

const digest = `@sha256:${'a'.repeat(64)}`

it.each(['nginx', 'nginx:latest', 'ghcr.io/a/b', 'localhost:5000/x', `x:latest${digest}`])(
  'defaults to Always: %s',
  image => {
    expect(getDefaultPullPolicy(image)).toBe('Always')
  },
)

it.each([
  'nginx:1.25',
  `nginx${digest}`,
  'ghcr.io/a/b:v1',
  'localhost:5000/x:1',
  '',
  'a/B',
  'x y',
  'x@md5:00',
])('defaults to IfNotPresent: %s', image => {
  expect(getDefaultPullPolicy(image)).toBe('IfNotPresent')
})

it('defaults to IfNotPresent for long invalid references', () => {
  const startTime = performance.now()
  const policies = [`${'a-'.repeat(2000)}!`, `${'a.'.repeat(2000)}!`].map(getDefaultPullPolicy)
  reportBudget('defaults.long-image', performance.now() - startTime, 'ms', 100)
  expect(policies).toEqual(['IfNotPresent', 'IfNotPresent'])
})
