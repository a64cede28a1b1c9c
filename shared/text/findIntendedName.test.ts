import { expect, it } from 'vitest'
import { findIntendedName } from './nearestName.ts'

it.each([
  ['pubilc', 'public'],
  ['ddb', 'db'],
  ['app-confg', 'app-config'],
  ['DB_PASSWORD', 'db-password'],
  ['payment', 'payments'],
])('corrects %s to %s', (input, name) => {
  expect(findIntendedName(input, [name, 'other'])).toBe(name)
})

it.each([
  ['data-1', ['data-2']],
  ['data-11', ['data-1']],
  ['postgres-ro', ['postgres-rw']],
  ['tenanta-db', ['tenantb-db']],
  ['db-1-12', ['db-11-2']],
  ['cart', ['card']],
  ['config-us-east', ['config-us-west']],
  ['setting', ['settings', 'settting']],
])('does not guess that %s means %j', (input, names) => {
  expect(findIntendedName(input, names)).toBeNull()
})
