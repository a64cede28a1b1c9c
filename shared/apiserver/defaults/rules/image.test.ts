import { expect, it } from 'vitest'
import { reportBudget } from '#test/support/budget.ts'
import { pullPolicyOf } from './image.ts'

const sum = `@sha256:${'a'.repeat(64)}`

it.each(['nginx', 'nginx:latest', 'ghcr.io/a/b', 'localhost:5000/x', `x:latest${sum}`])(
  'defaults to Always: %s',
  image => {
    expect(pullPolicyOf(image)).toBe('Always')
  },
)

it.each(['nginx:1.25', `nginx${sum}`, 'ghcr.io/a/b:v1', 'localhost:5000/x:1', '', 'a/B', 'x y', 'x@md5:00'])(
  'defaults to IfNotPresent: %s',
  image => {
    expect(pullPolicyOf(image)).toBe('IfNotPresent')
  },
)

it('defaults to IfNotPresent for long invalid references', () => {
  const began = performance.now()
  const policies = [`${'a-'.repeat(2000)}!`, `${'a.'.repeat(2000)}!`].map(pullPolicyOf)
  reportBudget('defaults.long-image', performance.now() - began, 'ms', 100)
  expect(policies).toEqual(['IfNotPresent', 'IfNotPresent'])
})
