import { expect, it } from 'vitest'
import { schemaProblems } from './schemaProblems.ts'

const schema = {
  root: 'Widget',
  schemas: {
    Widget: {
      type: 'object',
      required: ['spec'],
      properties: {
        apiVersion: { type: 'string' },
        kind: { type: 'string' },
        metadata: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
        spec: { allOf: [{ $ref: '#/components/schemas/Spec' }], default: {} },
      },
    },
    Spec: {
      type: 'object',
      required: ['name'],
      properties: {
        name: { type: 'string', pattern: '^[a-z]+$', maxLength: 5 },
        replicas: { type: 'integer', format: 'int32', minimum: 0 },
        policy: { type: 'string', enum: ['Always', 'Never'] },
        port: { 'x-kubernetes-int-or-string': true },
        cpu: { oneOf: [{ type: 'string' }, { type: 'number' }] },
        enabled: { type: 'boolean' },
        list: { type: 'array', maxItems: 2, items: { $ref: '#/components/schemas/Spec' } },
        labels: { type: 'object', additionalProperties: { type: 'string' } },
        data: { type: 'string', format: 'byte' },
        extra: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
      },
    },
  },
}

const validateSpec = (spec: string) =>
  schemaProblems(`apiVersion: a/v1\nkind: Widget\nspec:\n  name: a\n${spec}`, 0, schema)

it.each([
  '  replicas: 3\n  policy: Never\n  port: 80\n  cpu: 1\n  enabled: yes\n  list: [{name: b}]\n  labels: {a: b}\n',
  '  port: http\n  cpu: 100m\n  extra: {x: {y: 1}}\n  data: aGk=\n',
  '  replicas: ~\n  list:\n',
])('accepts %j', spec => expect(validateSpec(spec)).toEqual([]))

it.each([
  ['  replicas: three\n', 5, 13, 'error', 'replicas must be an integer, not the string three.'],
  ['  replicas: -1\n', 5, 13, 'error', 'replicas must be at least 0.'],
  [
    '  replicas: 3000000000\n',
    5,
    13,
    'error',
    'replicas must be a 32-bit integer. 3000000000 is out of range.',
  ],
  ['  policy: Alway\n', 5, 11, 'error', 'policy must be Always or Never, not Alway.'],
  ['  replica: 1\n', 5, 3, 'warning', 'Unknown field replica. Did you mean replicas?'],
  ['  list: [{}]\n', 5, 10, 'warning', 'list is missing the required field name.'],
  ['  list:\n  - name: AB\n', 6, 11, 'error', 'name does not match the pattern ^[a-z]+$.'],
  ['  list: 5\n', 5, 9, 'error', 'list must be a list, not the number 5.'],
  ['  labels:\n    a: 1\n', 6, 8, 'error', 'a must be a string, not the number 1.'],
  ['  labels: [a]\n', 5, 11, 'error', 'labels must be a mapping, not a list.'],
  ['  port: 1.5\n', 5, 9, 'error', 'port must be an integer or a string, not the number 1.5.'],
  ['  data: "?"\n', 5, 9, 'error', 'data must be base64-encoded.'],
])('reports %j at line %i, column %i', (spec, line, column, severity, message) => {
  expect(validateSpec(spec)).toEqual([expect.objectContaining({ line, column, severity, message })])
})

it('offers fixes for misspelled fields and enum values', () => {
  const [fieldProblem] = validateSpec('  replica: 1\n')
  expect(fieldProblem?.fix?.edits.map(({ insert }) => insert)).toEqual(['replicas'])
  const [enumProblem] = validateSpec('  policy: always\n')
  expect(enumProblem?.fix?.edits.map(({ insert }) => insert)).toEqual(['Always'])
})

it('skips required fields in a partial document', () => {
  const text = 'apiVersion: a/v1\nkind: Widget\nspec:\n  list: [{}]\n  replica: 1\n'
  expect(schemaProblems(text, 0, schema, { isPartial: true }).map(({ message }) => message)).toEqual([
    'Unknown field replica. Did you mean replicas?',
  ])
})
