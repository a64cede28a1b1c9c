import { expect, it } from 'vitest'
import { withImplicitGroups } from './users.ts'

it.each([
  ['ada', ['dev'], 'dev system:authenticated'],
  ['ada', ['system:unauthenticated'], 'system:unauthenticated'],
  ['system:anonymous', [], 'system:unauthenticated'],
  [
    'system:serviceaccount:ci:job',
    [],
    'system:serviceaccounts system:serviceaccounts:ci system:authenticated',
  ],
  ['system:serviceaccount:ci:job', ['dev'], 'dev system:authenticated'],
  ['system:serviceaccount:ci', [], 'system:authenticated'],
])('adds the implicit groups of %s with groups %j', (username, groups, expected) => {
  expect(withImplicitGroups(username, groups).groups.join(' ')).toBe(expected)
})
