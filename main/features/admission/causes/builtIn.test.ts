import { expect, it } from 'vitest'
import { findDenials } from '#shared/admission/trace/denials.ts'
import { findRbacCause } from './builtIn.ts'

const forbiddenText =
  'is forbidden: User "ada" cannot get resource "secrets" in API group "" in the namespace "shop"'
const namedError = `Error from server (Forbidden): secrets "db.key" ${forbiddenText}`

it.each([
  ['a named object', namedError, ['db.key']],
  ['JSON', JSON.stringify({ message: namedError }), ['db.key']],
  ['wrapped lines', namedError.replace(/.{7}/g, '$&\n'), ['db.key']],
  ['a quoted file name', `error when reading "app.yaml": secrets ${forbiddenText}`, ['']],
  ['two errors', `${namedError}\nsecrets ${forbiddenText}`, ['db.key', '']],
])('parses the object name of a Forbidden error: %s', (_, text, names) => {
  expect(findDenials(text).flatMap(denial => findRbacCause(denial).targets)).toMatchObject(
    names.map(name => ({
      request: { subject: 'User:ada', verb: 'get', resource: 'secrets', namespace: 'shop', name },
    })),
  )
})

it.each([namedError, JSON.stringify({ message: namedError })])(
  'keeps the spaces in a user name: %s',
  text => {
    const denials = findDenials(text.replace('ada', 'Platform Operator'))
    expect(denials.flatMap(denial => findRbacCause(denial).targets)).toMatchObject([
      { request: { subject: 'User:Platform Operator' } },
    ])
  },
)

// An N in a prefix stands for a number that changes on every line.
it.each([
  '',
  '2026-01-01T10:00:0N.1234567Z ',
  '> ',
  '>',
  'deploy-1  | ',
  '[ERROR] ',
  'ci.log:N:',
  '#8 0.N ',
  'deploy\tApply all\t10:00:N ',
])('parses an error with the line prefix %j, wrapped at any width', prefix => {
  const text =
    'Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:shop:default" cannot list resource "pods" in API group "" in the namespace "shop"'
  const expected = findDenials(text).map(findRbacCause)
  for (let width = 20; width < 160; width++)
    for (const pattern of [`.{1,${width}}`, `.{1,${width + 20}}(?: |$)`]) {
      const lines = text.match(new RegExp(pattern, 'g')) ?? []
      const log = lines.map((line, index) => prefix.replace('N', String(index + 8)) + line).join('\r\n')
      for (const variant of [log, `$ ./deploy.sh\n${log}\n$ `])
        expect(findDenials(variant).map(findRbacCause), variant).toEqual(expected)
    }
})
