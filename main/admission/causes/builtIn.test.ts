import { expect, it } from 'vitest'
import { findDenials } from '../../../shared/admission/index.ts'
import { rbacCause } from './builtIn.ts'

const denied =
  'is forbidden: User "ada" cannot get resource "secrets" in API group "" in the namespace "shop"'
const named = `Error from server (Forbidden): secrets "db.key" ${denied}`

it.each([
  ['a named object', named, ['db.key']],
  ['JSON', JSON.stringify({ message: named }), ['db.key']],
  ['wrapped lines', named.replace(/.{7}/g, '$&\n'), ['db.key']],
  ['a quoted file name', `error when reading "app.yaml": secrets ${denied}`, ['']],
  ['two errors', `${named}\nsecrets ${denied}`, ['db.key', '']],
])('reads the object name of a Forbidden error: %s', (_, text, names) => {
  expect(findDenials(text).flatMap(denial => rbacCause(denial).targets)).toMatchObject(
    names.map(name => ({
      request: { subject: 'User:ada', verb: 'get', resource: 'secrets', namespace: 'shop', name },
    })),
  )
})

it.each([named, JSON.stringify({ message: named })])('keeps the spaces in a user name: %s', text => {
  const denials = findDenials(text.replace('ada', 'Platform Operator'))
  expect(denials.flatMap(denial => rbacCause(denial).targets)).toMatchObject([
    { request: { subject: 'User:Platform Operator' } },
  ])
})
