import { expect, it } from 'vitest'
import { matchesContextName, matchesName } from './namePattern.ts'

it.each([
  ['*prod*', 'eu-prod-1', true],
  ['prod', 'prod-1', false],
  ['prod-?', 'prod-1', true],
  ['prod-?', 'prod-12', false],
  ['a.b', 'axb', false],
  ['arn:aws:*/shop', 'arn:aws:eks:eu:1:cluster/shop', true],
  ['*', '', true],
])('matchesName(%j, %j) returns %s', (pattern, name, expected) =>
  expect(matchesName(pattern, name)).toBe(expected),
)

it.each([
  [' prod-* ', 'prod-eu', true],
  ['staging, prod-*', 'prod-eu', true],
  ['a,b', 'a,b', true],
  ['/home/me/.kube/config#prod', 'prod', true],
  ['C:\\Users\\me\\config#prod#2', 'prod#2', true],
  ['~/.kube/config#prod', 'prod', true],
  ['staging,prod,', 'dev', false],
  ['team#prod', 'prod', false],
])('matchesContextName(%j, %j) returns %s', (pattern, name, expected) =>
  expect(matchesContextName(pattern, name)).toBe(expected),
)
